import { expect, test } from 'vitest'
import {
  parseCounters,
  parseCounters6,
  parseStatistics,
} from '../../../../lib/host/network/parse/counters.ts'

test('/proc/net/netstat', () => {
  const text = `TcpExt: SyncookiesSent ListenOverflows ListenDrops
TcpExt: 10 3 12
IpExt: InNoRoutes InTruncatedPkts
IpExt: 2 0
`
  expect(Object.fromEntries(parseCounters(text))).toEqual({
    SyncookiesSent: 10,
    ListenOverflows: 3,
    ListenDrops: 12,
    InNoRoutes: 2,
    InTruncatedPkts: 0,
  })
})

test('/proc/net/snmp6', () => {
  expect(
    parseCounters6('Ip6InReceives                   \t120\nIp6OutNoRoutes\t3\n').get('Ip6OutNoRoutes'),
  ).toBe(3)
})

test('/proc/net/stat/nf_conntrack: the sum of all processors', () => {
  const text = `entries  clashres found new insert_failed drop early_drop
00000014  00000000 00000000 00000000 00000000 0000000a 00000001
00000014  00000000 00000000 00000000 00000000 00000006 00000000
`
  expect(parseStatistics(text).get('drop')).toBe(16)
})
