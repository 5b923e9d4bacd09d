import { mkdirSync, renameSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, test } from 'vitest'
import { hashSources } from '../../scripts/build/sources.ts'
import { makeDirectory } from '../support/temporary.ts'

test.each([
  ['lib/checks/core/deep/new.ts', true],
  ['plugins/check_new.ts', true],
  ['scripts/build/warm-ip_vs', true],
  ['scripts/build.ts', true],
  ['package.json', true],
  ['package-lock.json', true],
  ['docs/rules/new.md', true],
  ['docs/guide.md', true],
  ['docs/dev/testing.md', false],
  ['test/new.test.ts', false],
])('a change of %s needs a new build: %s', (name, isSource) => {
  using project = makeDirectory()
  const path = join(project.path, name)
  mkdirSync(dirname(path), { recursive: true })
  const hashes: string[] = ['one', 'two'].map(text => {
    project.write(name, text)
    return hashSources(project.path)
  })
  renameSync(path, `${path}.old`)
  expect(new Set([...hashes, hashSources(project.path)]).size).toBe(isSource ? 3 : 1)
})
