import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { showDocs } from '../../lib/cluster/commands/docs/docs.ts'
import { readManual } from '../../lib/cluster/commands/docs/manual.ts'
import { listPages } from '../../scripts/package/content.ts'
import { anchorsOf } from '../support/markdown.ts'

/** The manual as a package installs it. */
const pages = new Map(listPages().map(([path, item]) => [path, 'text' in item ? String(item.text) : '']))

const readList = (name: string): string[] =>
  readFileSync(join(import.meta.dirname, `../fixtures/docs/released-${name}.txt`), 'utf8')
    .split('\n')
    .filter(line => /^\w/.test(line))

test('each path that a release has printed is installed, with its anchor', () => {
  const isDead = (link: string): boolean => {
    const [path = '', anchor] = link.split('#')
    const page: string | undefined = pages.get(path)
    return page === undefined || (anchor !== undefined && !anchorsOf(page).includes(anchor))
  }
  expect(readList('paths').filter(isDead)).toEqual([])
})

test('the packages have no other pages for developers', () => {
  expect([...pages.keys()].filter(path => path.startsWith('docs/dev/'))).toEqual([
    'docs/dev/lab.md',
    'docs/dev/public-surface.txt',
    'docs/dev/upgrade-node.md',
  ])
})

test('the binary contains the same pages as the packages', () => {
  const installed: string[] = [...pages.keys()].filter(path => /^docs\/.*(?<!\.png)$/.test(path))
  expect([...readManual().keys()].map(path => `docs/${path}`)).toEqual(installed)
})

test.each(['init', 'back-ends', 'firewalls', 'door', 'changes'])(
  'lvs-checks docs %s prints only its section',
  name => {
    expect(showDocs([name]).stdout).toMatch(/^## /)
  },
)
