/** The entries in lib/PACKAGE/exports/ are the interfaces between the packages. */

import { globSync, readFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { expect, test } from 'vitest'

const root = join(import.meta.dirname, '..')
const read = (file: string) => readFileSync(join(root, file), 'utf8')
const splitNames = (list = '') => list.split(',').flatMap(item => item.replace(/\btype /, '').trim() || [])

const entries = globSync('lib/*/exports/*.ts', { cwd: root }).map(file => ({
  file,
  directory: dirname(dirname(file)),
  specifier: `@lvs/${file.split('/')[1]}/${basename(file, '.ts')}`.replace(/\/index$/, ''),
}))

const exported = entries.flatMap(({ file, specifier }) =>
  [...read(file).matchAll(/\{([^}]*)\} from '([^']*)'/g)].flatMap(([, list, source = '']) =>
    splitNames(list).map(item => {
      const [declared = '', name = declared] = item.split(' as ')
      return { specifier, name, declared, source: join(dirname(file), source) }
    }),
  ),
)

test('the README of a package lists each of its entries', () => {
  const isListed = ({ directory, specifier }: (typeof entries)[number]) =>
    read(`${directory}/README.md`).includes(`\`${specifier}\``)
  expect(entries.length).toBeGreaterThan(20)
  expect(entries.filter(entry => !isListed(entry))).toEqual([])
})

test('each exported name has a description', () => {
  const undescribed = exported.filter(({ declared, source }) => {
    const described = String.raw`\*/\n(?://.*\n)*export (?:async )?(?:function\*?|const|class|interface|type) ${declared}\b`
    return !new RegExp(described).test(read(source))
  })
  expect(exported.length).toBeGreaterThan(100)
  expect(undescribed.map(({ source, declared }) => `${source} ${declared}`)).toEqual([])
})

test('each exported name has a user in another package', () => {
  const usage = /\{([^{}]*)\} (?:from |= await import\()'(@lvs[^']*)'|import\('(@lvs[^']*)'\)\)\.(\w+)/g
  const used = new Set(
    globSync('{lib,plugins}/**/*.ts', { cwd: root })
      .flatMap(file => [...read(file).matchAll(usage)])
      .flatMap(([, list, specifier, lazy, member]) =>
        splitNames(list ?? member).map(item => `${specifier ?? lazy} ${item.split(' ')[0]}`),
      ),
  )
  // The main entry of the plugin library also has what another plugin would need.
  const names = exported.filter(({ specifier }) => specifier !== '@lvs/plugin')
  expect(names.map(({ specifier, name }) => `${specifier} ${name}`).filter(key => !used.has(key))).toEqual([])
})
