import { expect, test } from 'vitest'
import { stopsArp } from '../../../lib/checks/lvs-realserver/arp/exposure.ts'
import { type ArpRule, parseArptables } from '../../../lib/host/firewall/arp-rules.ts'
import { parseNftRuleset } from '../../../lib/host/firewall/parse/nft.ts'

const listStopped = (rules: readonly ArpRule[] = []): string =>
  (['answers', 'announcements'] as const).filter(each => stopsArp(rules, each, '192.0.2.10')).join(' ')

test.for([
  ['INPUT', '-j DROP -d 192.0.2.10 ', 'answers'],
  ['INPUT', '-j DROP -i eth0 -d 192.0.2.8/29 --opcode 1', 'answers'],
  ['INPUT', '-j DROP ! -d 192.0.2.21', 'answers'],
  ['INPUT', '-j DROP -d 192.0.2.100', ''],
  ['INPUT', '-j DROP -s 192.0.2.10', ''],
  ['INPUT', '-j ACCEPT -d 192.0.2.10', ''],
  ['OUTPUT', '-j mangle -s 192.0.2.10 --mangle-ip-s 192.0.2.21', 'answers announcements'],
  ['OUTPUT', '-j mangle -s 192.0.2.21 --mangle-ip-s 192.0.2.10', ''],
  ['OUTPUT', '-j DROP -s 192.0.2.10 --opcode 2', 'answers'],
])('arptables %s %s stops: %s', ([chain, rule, stopped]) => {
  expect(listStopped(parseArptables(`Chain ${chain} (policy ACCEPT)\n${rule}\n`))).toBe(stopped)
})

test('other output of arptables is not understood', () => {
  expect(parseArptables('Usage: arptables\n')).toBeUndefined()
  expect(parseArptables('Chain INPUT (policy ACCEPT)\n-j DROP -d 192.0.2.1')).toBeUndefined()
})

test('nft finds the VIP in a named set', () => {
  const place = { family: 'arp', table: 'quiet' }
  const match = { op: '==', left: { payload: { protocol: 'arp', field: 'daddr ip' } }, right: '@vips' }
  const nftables = [
    { set: { ...place, name: 'vips', elem: [{ prefix: { addr: '192.0.2.8', len: 29 } }] } },
    { chain: { ...place, name: 'in', hook: 'input' } },
    { rule: { ...place, chain: 'in', expr: [{ match }, { drop: null }] } },
  ]
  expect(listStopped(parseNftRuleset(JSON.stringify({ nftables }))?.arpRules)).toBe('answers')
})
