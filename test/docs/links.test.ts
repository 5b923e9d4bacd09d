import { existsSync, globSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, test } from 'vitest'
import { anchorsOf, relativeLinksOf } from '../support/markdown.ts'
import { makeDirectory } from '../support/temporary.ts'

const root: string = join(import.meta.dirname, '../..')

function findDeadLinks(folder: string, pages: readonly string[]): string[] {
  const read = (path: string): string => readFileSync(join(folder, path), 'utf8')
  const anchors = new Map<string, string[]>(pages.map(page => [page, anchorsOf(read(page))]))
  return pages.flatMap(page =>
    relativeLinksOf(read(page)).flatMap(link => {
      const [file = '', anchor] = decodeURI(link).split('#')
      const target: string = file === '' ? page : join(dirname(page), file)
      const isAlive =
        anchor === undefined ? existsSync(join(folder, target)) : anchors.get(target)?.includes(anchor)
      return isAlive ? [] : [`${page}: ${link}`]
    }),
  )
}

test('every relative link in every page leads to a file, and to an anchor in it', () => {
  const pages: string[] = globSync(['*.md', '{docs,lib,nagios-cfg,packaging,plugins,scripts,test}/**/*.md'], {
    cwd: root,
  })
  expect(pages).toEqual(expect.arrayContaining(['README.md', 'docs/rules/vip-not-bound.md']))
  expect(findDeadLinks(root, pages)).toEqual([])
})

test('a missing file or anchor is found, but code is not a link or a heading', () => {
  using folder = makeDirectory()
  folder.write('a.md', '[1](b.md#a-b) [2](b.md#kept) [`3`](c.md) [4](b.md#comment) [5](#none) `[6](d.md)`\n')
  folder.write('b.md', '# A `b`?\n<a id="kept"></a>\n```sh\n# comment\n[7](e.md)\n```\n')
  expect(findDeadLinks(folder.path, ['a.md', 'b.md'])).toEqual([
    'a.md: c.md',
    'a.md: b.md#comment',
    'a.md: #none',
  ])
})
