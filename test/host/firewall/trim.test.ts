import fc from 'fast-check'
import { expect, test } from 'vitest'
import { follow } from '../../../lib/host/firewall/follow.ts'
import type { Packet } from '../../../lib/host/firewall/packet.ts'
import { parseIptablesSave } from '../../../lib/host/firewall/parse/iptables.ts'
import { trimRuleset } from '../../../lib/host/firewall/trim.ts'

const packets: readonly Packet[] = ['192.0.2.10', '192.0.2.11'].flatMap(address =>
  [80, 443].map(port => ({
    family: 4,
    protocol: 'tcp',
    address,
    port,
    states: ['new'],
    flags: ['syn'],
    mark: 0,
  })),
)

const read = (rules: readonly string[], policy = 'ACCEPT') => {
  const lines = rules.map(rule => `-A INPUT ${rule}\n`).join('')
  return parseIptablesSave(`*filter\n:INPUT ${policy} [0:0]\n${lines}COMMIT\n`, 4) ?? []
}

test('bans of clients, and rules for other ports and addresses, are not facts', () => {
  const rules = [
    '-s 203.0.113.8/32 -j DROP',
    '-p tcp -m tcp --dport 22 -j ACCEPT',
    '-d 192.0.2.21/32 -j DROP',
    '-d 192.0.2.0/24 -p tcp -m tcp --dport 80 -j ACCEPT',
  ]
  const [chain] = trimRuleset(read(rules), packets)
  expect(chain?.rules.map(({ text }) => text)).toEqual(rules.slice(3))
})

test('without them, each packet ends where it did', () => {
  const part = (...texts: readonly string[]) => fc.constantFrom('', ...texts)
  const rule = fc
    .tuple(
      part('-s 203.0.113.8/32 ', '! -s 203.0.113.0/24 ', '-s 0.0.0.0/0 '),
      part('-d 192.0.2.10/32 ', '-d 192.0.2.8/29 ', '! -d 192.0.2.10/32 ', '-d 192.0.2.21/32 '),
      part(
        '-p tcp -m tcp --dport 80 ',
        '-p tcp -m tcp ! --dport 80 ',
        '-p tcp -m multiport --dports 22,443 ',
      ),
      fc.constantFrom('-j ACCEPT', '-j DROP', '-j RETURN', '-j LOG'),
    )
    .map(parts => parts.join(''))
  fc.assert(
    fc.property(fc.array(rule, { maxLength: 8 }), fc.constantFrom('ACCEPT', 'DROP'), (rules, policy) => {
      const ruleset = read(rules, policy)
      const ends = (all: typeof ruleset) =>
        packets.map(packet => {
          const stop = follow(all, ['input'], packet)
          return stop && [stop.how, stop.rule?.text]
        })
      expect(ends(trimRuleset(ruleset, packets))).toEqual(ends(ruleset))
    }),
    { numRuns: 300 },
  )
})

test('a chain of NAT is a fact only if the first packet of a connection may reach it', () => {
  const chains = ['own', 'other', 'unused'].map(name => `:${name} - [0:0]\n-A ${name} -j ACCEPT\n`).join('')
  const jumps = '-A OUTPUT -d 192.0.2.10/32 -j own\n-A OUTPUT -d 10.96.0.1/32 -j other\n'
  const table = (name: string) => `*${name}\n:OUTPUT ACCEPT [0:0]\n${chains}${jumps}COMMIT\n`
  const answer: Packet = { family: 4, protocol: 'tcp', source: '192.0.2.10', states: ['established'] }
  const kept = trimRuleset(parseIptablesSave(table('nat') + table('filter'), 4) ?? [], [...packets, answer])
  expect(kept.map(({ table, name, rules }) => `${table} ${name} ${rules.length}`)).toEqual([
    'iptables nat OUTPUT 1',
    'iptables nat own 1',
    'iptables filter OUTPUT 2',
    'iptables filter own 1',
    'iptables filter other 1',
  ])
})
