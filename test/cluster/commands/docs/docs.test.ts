import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { showDocs } from '../../../../lib/cluster/commands/docs/docs.ts'
import { makeDirectory } from '../../../support/temporary.ts'

const manual = join(import.meta.dirname, '../../../../docs')

test.each([
  ['guide', 'guide.md'],
  ['setup', 'setup.md'],
  ['peers', 'reference/peers.md'],
  ['site-file.md#mistakes', 'site-file.md'],
  ['site.schema', 'site.schema.json'],
  ['public-surface', 'dev/public-surface.txt'],
  ['rules/vip-not-bound', 'rules/vip-not-bound.md'],
])('lvs-checks docs %s prints %s', (word, file) => {
  expect(showDocs([word], [manual])).toEqual({
    exitCode: 0,
    stdout: readFileSync(join(manual, file), 'utf8'),
  })
})

test('a topic that is part of a page prints only its section', () => {
  const { stdout } = showDocs(['init'], [manual])
  expect(stdout.match(/^##? .*/gm)).toEqual(['## How init writes it'])
  expect(stdout).toContain('### How it chooses a check')
})

test('lists the pages of the first directory that contains the manual', () => {
  using other = makeDirectory()
  other.write('setup.md', 'The page of another program.')
  const { stdout } = showDocs([], [other.path, manual])
  expect(stdout).toContain(`The manual is in ${manual}.`)
  expect(stdout).toMatch(/^ {2}upgrade +Upgrade$/m)
})

test.each([
  [['nothing'], [manual], "unknown page 'nothing'"],
  [['../README'], [manual], "unknown page '../README'"],
  [['setup', 'status'], [manual], 'docs accepts one page'],
  [['setup'], ['/no/such/folder'], 'the manual is not installed, expected in /no/such/folder'],
])('%j is refused', (words, folders, text) => {
  expect(showDocs(words, folders)).toEqual({ exitCode: 3, stdout: expect.stringContaining(text) })
})
