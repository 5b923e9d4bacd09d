import { expect, test } from 'vitest'
import { keyOfAll } from '../../../lib/balancers/traffic/keys.ts'
import { summarizeSubjects } from '../../../lib/balancers/traffic/subjects.ts'

const now = 10_000_000

/** Summarizes 20 rejected requests that were logged so many seconds ago. */
function findRejected(age: number) {
  const request = { time: now - 1000 * age, keys: [], status: 404, client: 'a', path: '/' }
  const requests = Array.from({ length: 20 }, () => ({ ...request }))
  const context = {
    since: new Map([[keyOfAll, 0]]),
    pasts: new Map(),
    slow: new Set<never>(),
    slowed: new Set<never>(),
    regulars: new Set<never>(),
    networks: undefined,
    now,
  }
  return summarizeSubjects(requests, context).get(keyOfAll)?.details.rejected
}

test('only the rejections of the present count', () => {
  expect(findRejected(10)).toBeDefined()
  expect(findRejected(200)).toBeUndefined()
})
