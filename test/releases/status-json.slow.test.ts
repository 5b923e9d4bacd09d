import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { makeStatus } from '../../lib/cluster/commands/status/output/status.ts'
import { openLook } from '../lab/runner/look-files.ts'
import { findRecordings, readLook } from '../lab/runner/recorded.ts'
import { linesOf } from './fixtures.ts'
import { describeStatusJson } from './outputs.ts'

test('the public surface has each JSON key that status prints for any recording', () => {
  const file = new URL('../../docs/dev/public-surface.txt', import.meta.url)
  const surface = new Set(linesOf(readFileSync(file, 'utf8')))
  const missing = new Map<string, string>()
  // `sources` has the descriptions. Their schema hides the items of its lists, and they have fixtures of their own.
  for (const name of findRecordings().filter(readLook))
    for (const line of describeStatusJson(makeStatus(openLook(readLook(name)), 3600)))
      if (!surface.has(line) && !line.includes('facts.sources[].')) missing.set(line, name)
  expect(missing, 'add the recording to withRareKeys in outputs.ts').toEqual(new Map())
}, 300_000)
