import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

test('the tests have no route to another machine', () => {
  expect(readFileSync('/proc/net/route', 'latin1').trim().split('\n').slice(1)).toEqual([])
})
