import { spawn } from 'node:child_process'
import { createInterface } from 'node:readline'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { matchWithin } from '../../../../lib/host/requests/http/pattern.ts'
import { keepBusy } from '../../../support/busy.ts'

test.each([
  [/shop/, 'Welcome to the shop', true],
  [/SHOP/i, 'Welcome to the shop', true],
  [/^two$/m, 'one\ntwo\n', true],
  [/shop/, 'closed', false],
  [/^$/, '', true],
])('%s on %j: %s', (pattern, text, found) => {
  expect(matchWithin(pattern, text, 1_000)).toEqual({ ok: true, value: found })
})

test.each([50, 0])('a pattern that would run for years stops after %i ms', limit => {
  const outcome = matchWithin(/^(a+)+$/, `${'a'.repeat(60)}b`, limit)
  expect(outcome).toMatchObject({ ok: false, kind: 'timeout', text: expect.stringContaining(`${limit} ms`) })
})

test('a quick pattern is not called slow if the host stops the process meanwhile', async () => {
  const script = `const { matchWithin } = await import(process.argv[1])
    const text = 'a'.repeat(5_000_000)
    matchWithin(/a/, text, 1_000)
    console.log('ready')
    let outcome
    do outcome = matchWithin(/a[bc]/, text, 1_000)
    while (outcome.ok && process.uptime() < (globalThis.end ??= process.uptime() + 1))
    console.log(JSON.stringify(outcome))`
  const module = fileURLToPath(new URL('../../../../lib/host/requests/http/pattern.ts', import.meta.url))
  const child = spawn(process.execPath, ['--input-type=module', '-e', script, module])
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]()
  await lines.next()
  await sleep(100)
  child.kill('SIGSTOP')
  await sleep(1_200)
  child.kill('SIGCONT')
  expect((await lines.next()).value).toBe('{"ok":true,"value":false}')
})

test('a quick pattern is not called slow while it waits for a processor', () => {
  const delays = [600]
  const read = () => {
    keepBusy(delays.pop() ?? 0)
    return 'hello'
  }
  expect(matchWithin(/hel+o/, { length: 5, toString: read } as string, 400)).toEqual({
    ok: true,
    value: true,
  })
})

test('text that looks like code is text', () => {
  expect(matchWithin(/x/, '`\'"); process.exit(1) //x', 1_000)).toEqual({ ok: true, value: true })
})
