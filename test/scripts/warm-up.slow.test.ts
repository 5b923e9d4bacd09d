import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { Script } from 'node:vm'
import { expect, test } from 'vitest'
import { bundleWarmUp } from '../../scripts/build/bundle.ts'
import { isAccepted } from '../../scripts/build/code-caches.ts'
import { optimizing } from '../../scripts/build/late-optimizing.ts'
import { nodeFlags } from '../../scripts/build/pack.ts'
import { runProgram } from '../support/binary.ts'
import { makeDirectory } from '../support/temporary.ts'

/** Makes the cache of check_vip_ping from a script with this body. */
async function warmUp(body: string) {
  using work = makeDirectory()
  const script = work.write(
    'script:check_vip_ping',
    `(function (require) {
      const finish = text => {
        require('node:fs').writeSync(1, Buffer.from(text))
        process.exit(0)
      }
      ${body}
    })`,
  )
  const program = work.write('warm-up.cjs', await bundleWarmUp())
  const { exitCode, stdout } = await runProgram([
    process.execPath,
    program,
    work.path,
    'check_vip_ping',
    '100',
  ])
  expect(exitCode).toBe(0)
  const cache = join(work.path, 'cache:check_vip_ping')
  expect(await isAccepted([process.execPath], script, cache)).toBe(true)
  return { problems: stdout, bytes: readFileSync(cache).length }
}

test('a slow program reaches no time limit, and a long pause takes no time', async () => {
  const { problems } = await warmUp(`
    const limit = setTimeout(finish, 10, 'timed out')
    require('node:child_process').execFile('sleep', ['0.3'], () => {
      clearTimeout(limit)
      setTimeout(finish, 3_600_000, 'VIP PING OK')
    })`)
  expect(problems).toBe('')
})

test('time passes beside a program that never ends', async () => {
  const { problems } = await warmUp(`
    require('node:child_process').spawn('cat')
    setTimeout(finish, 100, 'VIP PING OK')`)
  expect(problems).toBe('')
})

test('a call with another result than usual is reported, because its cache lacks the usual code', async () => {
  const { problems } = await warmUp(`finish('VIP PING UNKNOWN - ping is not installed')`)
  expect(problems).toMatch(/^check_vip_ping -H .*: VIP PING UNKNOWN - ping is not installed\n$/)
})

test('a cache has the functions that a call has run', async () => {
  const body = (isCalled: number) =>
    `function sum(x) { return ${'x * x + '.repeat(500)} 1 }; if (process.argv.length * ${isCalled}) sum(1); finish('VIP PING OK')`
  expect((await warmUp(body(1))).bytes).toBeGreaterThan((await warmUp(body(0))).bytes + 2_000)
})

test('the build notices a cache that Node.js rejects', async () => {
  using work = makeDirectory()
  const cache = work.write('cache', new Script('1 + 1').createCachedData())
  expect(await isAccepted([process.execPath], work.write('script', '1 + 1 + 1'), cache)).toBe(false)
})

test('with the flags of the binary, V8 accepts the code caches', async () => {
  const readTag = async (flags: readonly string[]) =>
    (await runProgram([process.execPath, ...flags, '-p', 'v8.cachedDataVersionTag()'])).stdout
  const usual = await readTag([])
  expect(await readTag(nodeFlags)).toBe(usual)
  expect(await readTag(optimizing.usual.split(' '))).toBe(usual)
  expect(await readTag(optimizing.late.split(' '))).not.toBe(usual)
})
