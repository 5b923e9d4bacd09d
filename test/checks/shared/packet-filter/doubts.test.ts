import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { listJourneys } from '../../../../lib/checks/lvs-director/firewall/packets-to-follow.ts'
import type { PacketToTrace } from '../../../../lib/checks/shared/firewall/packet-to-follow.ts'
import { noteUndecidableRule } from '../../../../lib/checks/shared/firewall/undecidable-rules.ts'
import { follow } from '../../../../lib/host/firewall/follow.ts'
import type { Packet } from '../../../../lib/host/firewall/packet.ts'
import { parseIptablesSave } from '../../../../lib/host/firewall/parse/iptables.ts'
import { parseNftRuleset } from '../../../../lib/host/firewall/parse/nft.ts'
import type { Ruleset } from '../../../../lib/host/firewall/ruleset.ts'

const packet: Packet = {
  ...{ family: 4, protocol: 'tcp', address: '192.0.2.10', place: 'local', port: 80 },
  ...{ in: ['eth0'], states: ['new'], flags: ['syn'], mark: 0 },
}
const hooks = ['prerouting', 'input'] as const

function judge(ruleset: Ruleset = []): string {
  const doubt = noteUndecidableRule(ruleset, [{ hooks, packet }], {})
  return (
    doubt?.replace(/.*? pass /, '') ?? (follow(ruleset, hooks, packet) === undefined ? 'passes' : 'blocked')
  )
}

const time = '-m time --timestart 08:00:00'

test.each([
  ['ACCEPT', [`${time} -j DROP`], `iptables INPUT ${time} -j DROP`],
  ['DROP', [`${time} -j ACCEPT`], `iptables INPUT ${time} -j ACCEPT`],
  ['DROP', [`${time} -j DROP`], 'blocked'],
  ['ACCEPT', [`${time} -j ACCEPT`, `${time} -j LOG`], 'passes'],
  ['ACCEPT', [`-p tcp -m tcp --dport 22 ${time} -j DROP`], 'passes'],
  ['ACCEPT', [`-s 203.0.113.8/32 ${time} -j DROP`], 'passes'],
  ['DROP', ['-s 198.51.100.0/24 -j ACCEPT'], 'passes'],
  ['DROP', ['-s 198.51.100.0/24 -j DROP', '-s 198.51.100.7/32 -j ACCEPT'], 'the policy of iptables INPUT'],
  ['ACCEPT', ['-m set --match-set f2b-web src -j REJECT'], 'passes'],
  ['DROP', ['-m set --match-set friends src -j ACCEPT'], 'the policy of iptables INPUT'],
  ['ACCEPT', ['-p tcp -m multiport --ports 80 -j DROP'], 'blocked'],
  ['ACCEPT', ['-j TARPIT'], 'iptables INPUT -j TARPIT'],
  [
    'ACCEPT',
    ['-j CONNMARK --restore-mark', '-m mark --mark 0x1 -j DROP'],
    'iptables INPUT -j CONNMARK --restore-mark',
  ],
])('policy %s with %j: %s', (policy, rules, expected) => {
  const lines = rules.map(rule => `-A INPUT ${rule}\n`).join('')
  expect(judge(parseIptablesSave(`*filter\n:INPUT ${policy} [0:0]\n${lines}COMMIT\n`, 4))).toBe(expected)
})

test('chains that are nested too deeply name the limit, not a policy', () => {
  const chains: string[] = Array.from({ length: 70 }, (_, at) => `C${at}`)
  const jumps: string[] = chains.map((chain, at) => `-A ${chains[at - 1] ?? 'INPUT'} -j ${chain}\n`)
  const declared: string[] = chains.map(chain => `:${chain} - [0:0]\n`)
  const text = `*filter\n:INPUT DROP [0:0]\n${[...declared, ...jumps].join('')}COMMIT\n`
  expect(judge(parseIptablesSave(text, 4))).toMatch(/exceed the limit of 64 nested chains in iptables C\d+$/)
})

const toPort = { match: { op: '==', left: { payload: { protocol: 'tcp', field: 'dport' } }, right: 80 } }

test.each([
  ['inet', { flags: 'dormant' }, { hook: 'input' }, 'passes'],
  ['inet', { flags: ['owner', 'persist'] }, { hook: 'input' }, 'blocked'],
  ['inet', { flags: [toPort] }, { hook: 'input' }, 'nft inet wall in handle 2: tcp dport 80 drop'],
  ['inet', { flags: 'wall' }, { hook: 'input' }, 'nft inet wall in handle 2: tcp dport 80 drop'],
  ['netdev', {}, { hook: 'ingress', dev: 'eth0' }, 'blocked'],
  ['netdev', {}, { hook: 'ingress' }, 'nft netdev wall in handle 2: tcp dport 80 drop'],
  ['bridge', {}, { hook: 'input' }, 'nft bridge wall in handle 2: tcp dport 80 drop'],
  ['bridge', {}, { hook: 'forward' }, 'passes'],
])('a table of %s with %j, and a chain with %j: %s', (family, table, chain, expected) => {
  const nftables = [
    { table: { family, name: 'wall', ...table } },
    { chain: { family, table: 'wall', name: 'in', type: 'filter', prio: 0, ...chain } },
    { rule: { family, table: 'wall', chain: 'in', handle: 2, expr: [toPort, { drop: null }] } },
  ]
  expect(judge(parseNftRuleset(JSON.stringify({ nftables }))?.readRuleset())).toBe(expected)
})

test.each(['firewalld-1.3.3', 'firewalld-1.3.3-with-vrrp', 'ufw-0.36.2-ipv4', 'ufw-0.36.2-ipv6'])(
  'a director understands %s',
  name => {
    const text = readFileSync(`${import.meta.dirname}/../../../fixtures/firewall/${name}.txt`, 'utf8')
    const ruleset =
      parseNftRuleset(text)?.readRuleset() ?? parseIptablesSave(text, name.endsWith('6') ? 6 : 4) ?? []
    expect(ruleset.length).toBeGreaterThan(10)
    const services = (
      [
        [4, '192.0.2.'],
        [6, '2001:db8::'],
      ] as const
    ).flatMap(([family, network]) =>
      (['DR', 'NAT', 'TUN'] as const).flatMap(method =>
        [22, 80].map(port => ({
          ...({ family, protocol: 'TCP', address: `${network}10`, port } as const),
          servers: [{ address: `${network}21`, port, checked: port, method }],
        })),
      ),
    )
    const adverts = (['224.0.0.18', 'ff02::12'] as const).map(
      (address): PacketToTrace => ({
        hooks,
        packet: {
          ...packet,
          family: address.includes(':') ? 6 : 4,
          protocol: 'vrrp',
          address,
          place: 'multicast',
          port: undefined,
          flags: undefined,
        },
      }),
    )
    const journeys = (conntrack: boolean | undefined) =>
      listJourneys({ services, links: {}, conntrack }, []).map(each =>
        each.hooks[0] === 'prerouting' ? { ...each, packet: { ...each.packet, in: ['eth0'] } } : each,
      )
    for (const conntrack of [true, false, undefined])
      expect(noteUndecidableRule(ruleset, [...journeys(conntrack), ...adverts], {})).toBeUndefined()
  },
)

test('an answer does not go to this host', () => {
  const text = '*filter\n:OUTPUT ACCEPT [0:0]\n-A OUTPUT -m addrtype ! --dst-type LOCAL -j DROP\nCOMMIT\n'
  const answer: PacketToTrace = { hooks: ['output'], packet: { family: 4, protocol: 'tcp', sourcePort: 80 } }
  expect(noteUndecidableRule(parseIptablesSave(text, 4) ?? [], [answer], {})).toContain(
    '--dst-type LOCAL -j DROP',
  )
})

test('MASQUERADE for IPVS does not stop a health check', () => {
  const rule = '-A POSTROUTING -m ipvs --vaddr 192.0.2.10 --vport 80 -j MASQUERADE'
  const ruleset = parseIptablesSave(`*nat\n:POSTROUTING ACCEPT [0:0]\n${rule}\nCOMMIT\n`, 4) ?? []
  const servers = [{ address: '192.0.2.21', port: 80, checked: 80, method: 'NAT' }] as const
  const services = [{ family: 4, protocol: 'TCP', address: '192.0.2.10', port: 80, servers }] as const
  expect(
    noteUndecidableRule(ruleset, listJourneys({ services, links: {}, conntrack: true }, []), {}),
  ).toBeUndefined()
})
