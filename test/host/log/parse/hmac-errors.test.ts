import { expect, test } from 'vitest'
import { linesOf } from '../../../oracle/versions/logs.ts'
import { hmacLines } from './hmac-lines.ts'
import { findLogErrors, line } from './support.ts'

test.each(hmacLines)('%s', (text, id) => {
  const [trouble, ...others] = findLogErrors([line(text)])
  expect(others).toEqual([])
  expect(trouble).toMatchObject({ id })
  expect(`${trouble?.text}${trouble?.hint}`).not.toMatch(/undefined|hunter2/)
  const sender = /from ([\d.a-f:]+)/.exec(text)?.[1]
  expect(trouble?.sender).toBe(sender)
})

/** Both directors have an instance VI_1. In most recordings d1 signs with key 1, and d2 differs from it. */
test.each([
  ['hmac-same', [], []],
  ['hmac-permissive', [], []],
  ['hmac-anti-replay-differs', [], []],
  ['hmac-and-password', [], []],
  ['hmac-rollout', [], []],
  ['hmac-new-key', [], []],
  ['hmac-missing', ['signature-missing'], ['advert-too-long']],
  ['hmac-other-key', ['signature-invalid'], ['signature-invalid']],
  ['hmac-unknown-id', ['signing-key-unknown'], ['signing-key-unknown']],
  ['hmac-no-active-key', ['signature-missing'], ['signing-off']],
  ['hmac-short-key', ['signature-missing'], ['signing-off']],
])('a recording of two directors: %s', (scene, ...expected) => {
  const found = (['d1', 'd2'] as const).map(host =>
    findLogErrors(linesOf('2.4.3', scene, host)).map(({ id }) => id),
  )
  expect(found).toEqual(expected)
})
