import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { root } from '../../scripts/build/bundle.ts'
import { optimizing } from '../../scripts/build/late-optimizing.ts'
import { nodeFlags } from '../../scripts/build/pack.ts'
import { runProgram } from '../support/binary.ts'

/** The first call exits under a time limit, as a check does. The second call takes longer than that limit. */
const script = `(function (require) {
  if (process.argv[2] === 'slow') {
    for (const end = Date.now() + 200; Date.now() < end; );
    return process.exit(0)
  }
  setImmediate(() => {
    process.exit(0)
    try {
      require('node:vm').runInThisContext('process._tickCallback()', { timeout: 50 })
    } catch {}
  })
})`

test('the time limit of one call does not stop the build', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'warm-up-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const [file, cache] = [join(folder, 'script'), join(folder, 'cache')]
  writeFileSync(file, script)
  const words = [process.execPath, join(root, 'scripts/build/warm-up.ts'), file, cache, '[]', 'quick', 'slow']
  expect(await runProgram(words)).toMatchObject({ exitCode: 0, stderr: '' })
  expect(existsSync(cache)).toBe(true)
})

test('with the flags of the binary, V8 accepts the code caches', async () => {
  const readTag = async (flags: readonly string[]) =>
    (await runProgram([process.execPath, ...flags, '-p', 'v8.cachedDataVersionTag()'])).stdout
  const usual = await readTag([])
  expect(await readTag(nodeFlags)).toBe(usual)
  expect(await readTag(optimizing.usual.split(' '))).toBe(usual)
  expect(await readTag(optimizing.late.split(' '))).not.toBe(usual)
})
