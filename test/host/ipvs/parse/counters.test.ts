import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { parseServiceCounters } from '../../../../lib/host/ipvs/parse/counters.ts'

const read = (name: string) =>
  readFileSync(new URL(`../../../fixtures/ipvs/running/${name}.txt`, import.meta.url), 'utf8')
const exact = read('list-stats-exact')

test('reads each virtual server, with the connections of its real servers', () => {
  const counters = parseServiceCounters(exact)
  expect(counters?.get('TCP 10.99.0.100:8081')).toEqual({
    traffic: { connections: 2, packetsIn: 13, packetsOut: 11, bytesIn: 852, bytesOut: 1008 },
    connections: new Map([['10.99.0.21:80', 2]]),
    servers: new Map([
      ['10.99.0.21:80', { connections: 2, packetsIn: 13, packetsOut: 11, bytesIn: 852, bytesOut: 1008 }],
    ]),
  })
  expect(counters?.get('TCP [fd99::100]:80')?.connections.get('[fd99::22]:80')).toBe(5)
  expect([...(counters?.keys() ?? [])].slice(-4)).toEqual([
    'UDP 10.99.0.100:53',
    'TCP [fd99::100]:80',
    'FWM 1',
    'FWM 2 IPv6',
  ])
})

test('a number may be wider than its column', () => {
  const counters = parseServiceCounters(exact.replace('     5819', ' 123456789012345'))
  expect(counters?.get('TCP 10.99.0.100:80')?.traffic.bytesIn).toBe(123_456_789_012_345)
})

test.each([
  ['rates', read('list-rate')],
  ['the table', read('list')],
  ['a rounded number', exact.replace('5819', '581K')],
  ['a name', exact.replace('10.99.0.100:80 ', 'www:http ')],
  ['half a line', exact.slice(0, -3)],
  ['a real server without a virtual server', exact.replace(/^TCP .*\n/m, '')],
])('%s gives no counters', (_, text) => {
  expect(parseServiceCounters(text)).toBeUndefined()
})
