import { mkdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { showDocs } from '../../lib/cluster/commands/docs/docs.ts'
import { listPages } from '../../scripts/package/content.ts'
import { anchorsOf } from '../support/markdown.ts'
import { makeDirectory } from '../support/temporary.ts'

/** The manual as a package installs it. */
const installed = makeDirectory()
afterAll(() => installed[Symbol.dispose]())
const pages = new Map(listPages().map(([path, item]) => [path, 'text' in item ? String(item.text) : '']))
for (const [path, text] of pages) {
  mkdirSync(dirname(join(installed.path, path)), { recursive: true })
  installed.write(path, text)
}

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

test('lvs-checks docs prints each page that a release has named or listed', () => {
  const show = (name: string) => showDocs([name], [join(installed.path, 'docs')])
  expect(readList('pages').filter(name => show(name).exitCode !== 0)).toEqual([])
  // A section with another title would print its whole page.
  const isWholePage = (name: string): boolean => !show(name).stdout.startsWith('## ')
  const sections =
    'init ssh descriptions back-ends firewalls log containers udp extra-opts bench faults unlisted door changes websites logs'
  expect(sections.split(' ').filter(isWholePage)).toEqual([])
})
