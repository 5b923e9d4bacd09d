import { globSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { runInThisContext } from 'node:vm'
import { build } from 'esbuild'
import { beforeAll, expect, test } from 'vitest'
import { root } from '../../scripts/build/bundle.ts'
import { type Chunks, joinAll, joinSelected, makeChunks } from '../../scripts/build/chunks.ts'
import { makeFolder } from '../support/temporary.ts'

const sources = {
  'main.js': `import { basename } from 'node:path'
    import { count } from './counter.js'
    count()
    import('./late.js').then(late => require('report')([basename('/a/b'), late.number, late.text, "import"]))
    globalThis.never?.(() => import('./never.js'))`,
  'counter.js': 'let calls = 0; export const count = () => ++calls',
  'late.js': `import { count } from './counter.js'; export const number = count(), text = 'a as b'`,
  'never.js': `export const text = 'nobody loads this'`,
}
const expected = ['b', 2, 'a as b', 'import']
let chunks: Chunks

beforeAll(async () => {
  using folder = makeFolder()
  for (const [name, text] of Object.entries(sources)) writeFileSync(join(folder.path, name), text)
  const { outputFiles } = await build({
    entryPoints: [join(folder.path, 'main.js')],
    outdir: join(folder.path, 'out'),
    external: ['report'],
    platform: 'node',
    format: 'esm',
    bundle: true,
    splitting: true,
    minify: true,
    write: false,
  })
  chunks = makeChunks(outputFiles, 'main.js')
})

async function runScript(text: string) {
  const { promise, resolve } = Promise.withResolvers()
  let reads = 0
  const asset = () => {
    reads++
    return Buffer.from(joinAll(chunks))
  }
  const require = (name: string) => (name === 'report' ? resolve : process.getBuiltinModule(name))
  const loaded = runInThisContext(text)(require, {}, {}, asset)
  return { result: await promise, used: new Set(Object.keys(loaded).map(Number)), reads }
}

test('chunks share their modules, and their strings do not change', async () => {
  expect(await runScript(joinAll(chunks))).toMatchObject({ result: expected, reads: 0 })
})

test('a script with the chunks of a call needs no others', async () => {
  const text = joinSelected(chunks, (await runScript(joinAll(chunks))).used)
  expect(text).not.toContain('nobody loads this')
  expect(await runScript(text)).toMatchObject({ result: expected, reads: 0 })
})

test('a script reads each missing chunk once', async () => {
  const { result, used, reads } = await runScript(joinSelected(chunks, new Set()))
  expect(result).toEqual(expected)
  expect(reads).toBe(used.size)
})

test('no module exports a variable that can change', () => {
  const files = globSync('{lib,plugins}/**/*.ts', { cwd: root })
  expect(files.filter(file => /^export (let|var) /m.test(readFileSync(join(root, file), 'utf8')))).toEqual([])
})
