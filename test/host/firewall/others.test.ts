import { expect, test } from 'vitest'
import { follow } from '../../../lib/host/firewall/follow.ts'
import type { Packet } from '../../../lib/host/firewall/packet.ts'
import { parseIpsecPolicies } from '../../../lib/host/firewall/parse/ipsec.ts'
import { readRule } from '../../../lib/host/firewall/parse/nft-rule.ts'
import { parseTcFilters } from '../../../lib/host/firewall/parse/tc.ts'
import { type Ruleset, removalOf } from '../../../lib/host/firewall/ruleset.ts'

const request: Packet = { family: 4, protocol: 'tcp', address: '192.0.2.10', port: 443, in: ['eth0'] }

function findRemoval(ruleset: Ruleset, packet: Partial<Packet>): string | undefined {
  const stop = follow(ruleset, ['prerouting', 'input'], { ...request, ...packet })
  return stop?.rule && removalOf(stop.chain, stop.rule)
}

// From iproute2 6.1.
const filters = `filter protocol ip pref 1 u32 chain 0 
filter protocol ip pref 1 u32 chain 0 fh 800: ht divisor 1 
filter protocol ip pref 1 u32 chain 0 fh 800::800 order 2048 key ht 800 bkt 0 terminal flowid not_in_hw 
  match c000020a/ffffffff at 16
  match 00060000/00ff0000 at 8
  match 000001bb/0000ffff at 20
\taction order 1: gact action drop
\t random type none pass val 0
\t index 1 ref 1 bind 1

filter protocol ip pref 2 flower chain 0 
filter protocol ip pref 2 flower chain 0 handle 0x1 
  eth_type ipv4
  ip_proto tcp
  dst_ip 192.0.2.0/24
  dst_port 80
  not_in_hw
\taction order 1: gact action drop
\t random type none pass val 0
\t index 2 ref 1 bind 1

filter protocol ip pref 4 u32 chain 0 fh 801::800 order 2048 key ht 801 bkt 0 *flowid :1 not_in_hw 
  match 00000000/00000000 at 0
 police 0x2 rate 8Kbit burst 1Kb mtu 2Kb action drop overhead 0b 
\tref 1 bind 1 
`

test.each<[Partial<Packet>, number | undefined]>([
  [{}, 1],
  [{ port: 80 }, 2],
  [{ port: 25, bytes: 1001 }, 4],
  [{ port: 25, bytes: 1000 }, undefined],
  [{ protocol: 'udp' }, undefined],
  [{ address: '192.0.2.11' }, undefined],
  [{ in: ['eth1'] }, undefined],
])('tc: %o ends at filter %s', (packet, preference) => {
  expect(findRemoval([parseTcFilters(filters, 'eth0', 'ingress')], packet)).toBe(
    preference && `tc filter del dev eth0 ingress pref ${preference}`,
  )
})

const encrypted = `src 0.0.0.0/0 dst 192.0.2.10/32 proto tcp dport 443 
\tdir in priority 5 ptype main 
\ttmpl src 0.0.0.0 dst 0.0.0.0
\t\tproto esp reqid 0 mode transport
`

test('IPsec: a policy that demands encryption drops packets only without keys, and without an exception', () => {
  const exception = 'src 0.0.0.0/0 dst 192.0.2.10/32 \n\tdir in priority 1 ptype main \n'
  expect(findRemoval(parseIpsecPolicies(encrypted, false), {})).toBe(
    'ip xfrm policy delete src 0.0.0.0/0 dst 192.0.2.10/32 proto tcp dport 443 dir in',
  )
  expect(findRemoval(parseIpsecPolicies(encrypted, false), { port: 80 })).toBeUndefined()
  expect(findRemoval(parseIpsecPolicies(encrypted, true), {})).toBeUndefined()
  expect(findRemoval(parseIpsecPolicies(encrypted + exception, false), {})).toBeUndefined()
})

test('nft: a limit for each client does not drop all packets', () => {
  const set = { op: 'add', set: '@flood', stmt: [{ limit: { rate: 100, per: 'second', inv: true } }] }
  expect(readRule({ expr: [{ set }, { drop: null }] }, () => [])).toMatchObject([
    { conditions: [{ on: 'unknown' }] },
  ])
})
