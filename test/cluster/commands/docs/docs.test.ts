import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { showDocs } from '../../../../lib/cluster/commands/docs/docs.ts'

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
  expect(showDocs([word])).toEqual({
    exitCode: 0,
    stdout: readFileSync(join(manual, file), 'utf8'),
  })
})

test('a topic that is part of a page prints only its section', () => {
  const { stdout } = showDocs(['init'])
  expect(stdout.match(/^##? .*/gm)).toEqual(['## How init writes it'])
  expect(stdout).toContain('### How it chooses a check')
})

test('lists the pages', () => {
  expect(showDocs([]).stdout).toMatch(/^ {2}upgrade +Upgrade$/m)
})

test.each([
  [['nothing'], "unknown page 'nothing'"],
  [['../README'], "unknown page '../README'"],
  [['setup', 'status'], 'docs accepts one page'],
])('%j is refused', (words, text) => {
  expect(showDocs(words)).toEqual({ exitCode: 3, stdout: expect.stringContaining(text) })
})
