import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { registry } from '../../../lib/cluster/registry.ts'
import { type Runner, startRunner } from './runner.ts'
import { foundFolder } from './target.ts'

let runner: Runner
beforeAll(async () => {
  runner = await startRunner()
})
afterAll(() => runner[Symbol.dispose]())

test('each parser has a seed: add one to test/fixtures/fuzz/samples.json', () => {
  expect(runner.targets.filter(({ seeds }) => seeds.length === 0).map(({ name }) => name)).toEqual([])
})

test.each(Object.keys(registry))('%s is a target', check => {
  expect(runner.targets.some(({ name }) => name.startsWith(`${check} `))).toBe(true)
})

test.each(globSync('*.json.gz', { cwd: foundFolder }))(
  '%s, which the fuzzer has found, passes now',
  async name => {
    const saved = JSON.parse(gunzipSync(readFileSync(join(foundFolder, name))).toString())
    expect(await runner.run(saved), saved.target).toBeUndefined()
  },
)
