import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { makeStatus } from '../../lib/cluster/commands/status/output/status.ts'
import { findRecordings, readSnapshot } from '../lab/runner/recorded.ts'
import { openSnapshot } from '../lab/runner/snapshot-files.ts'
import { linesOf } from './fixtures.ts'
import { describeStatusJson } from './outputs.ts'

test('the public surface has each JSON key that status prints for any recording', () => {
  const file = new URL('../../docs/dev/public-surface.txt', import.meta.url)
  const surface = new Set(linesOf(readFileSync(file, 'utf8')))
  const missing = new Map<string, string>()
  for (const name of findRecordings().filter(readSnapshot))
    for (const line of describeStatusJson(makeStatus(openSnapshot(readSnapshot(name)), 3600)))
      if (!surface.has(line)) missing.set(line, name)
  expect(missing, 'add the recording to withRareKeys in outputs.ts').toEqual(new Map())
}, 300_000)
