import { expect, test } from 'vitest'
import { findLowerThreshold, parseTimeouts } from '../../../../lib/host/ipvs/parse/limits.ts'

test.each([
  [20, 0, 15],
  [10, 0, 8],
  [1, 0, 1],
  [20, 5, 5],
])('with uthreshold %d and lthreshold %d, a full real server needs fewer than %d', (upper, lower, limit) => {
  expect(findLowerThreshold({ upper, lower })).toBe(limit)
})

test('other texts', () => {
  expect(parseTimeouts('ipvsadm: error')).toBeUndefined()
  expect(parseTimeouts('Timeout (tcp tcpfin udp): 3 120 300\n')).toEqual({ tcp: 3, tcpfin: 120, udp: 300 })
})
