import { expect, test } from 'vitest'
import { matchWithin } from '../../../lib/probe/http/pattern.ts'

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

test('text that looks like code is text', () => {
  expect(matchWithin(/x/, '`\'"); process.exit(1) //x', 1_000)).toEqual({ ok: true, value: true })
})
