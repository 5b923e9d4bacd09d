import { readFileSync } from 'node:fs'
import type { ExpectedInstance } from '../../../lib/checks/lvs-director/facts.ts'
import type {
  BalancedService,
  DirectorFirewallFacts,
} from '../../../lib/checks/lvs-director/firewall/facts.ts'
import { parseIptablesSave } from '../../../lib/host/firewall/parse/iptables.ts'
import { parseNftRuleset } from '../../../lib/host/firewall/parse/nft.ts'
import type { FirewallSnapshot } from '../../../lib/host/firewall/probe/snapshot.ts'
import type { Ruleset } from '../../../lib/host/firewall/ruleset.ts'
import { type Outcome, success } from '../../../lib/host/probes/outcome.ts'
import { backup, type Edit, known, master, vip, vip6 } from './edits.ts'

const direct = [{ address: '192.0.2.21', port: 80, checked: 80, method: 'DR' }] as const
const services: readonly BalancedService[] = [
  { family: 4, protocol: 'TCP', address: vip, port: 80, servers: direct },
  { family: 4, protocol: 'UDP', address: vip, port: 53, servers: [] },
  { family: 6, protocol: 'TCP', address: vip6, port: 80, servers: [] },
  {
    family: 4,
    protocol: 'TCP',
    address: vip,
    port: 8081,
    servers: [{ address: '198.51.100.31', port: 80, checked: 80, method: 'NAT' }],
  },
]
export const tunnelled: BalancedService = {
  family: 4,
  protocol: 'TCP',
  address: vip,
  port: 8082,
  servers: [{ address: '192.0.2.21', port: 8082, method: 'TUN' }],
}

/** Rules as `iptables-save` prints them, after the name of their table: `filter -A INPUT -j DROP`. */
function read(rules: readonly string[], drops: readonly string[], family: 4 | 6): FirewallSnapshot {
  const words = [...drops.map(chain => ['filter', '', chain]), ...rules.map(rule => rule.split(' '))]
  const lines = [...Map.groupBy(words, ([table]) => table)].flatMap(([table, own]) => [
    `*${table}`,
    ...new Set(own.map(([, , chain = '']) => `:${chain} ${drops.includes(chain) ? 'DROP' : 'ACCEPT'} [0:0]`)),
    ...own.flatMap(([, letter, ...rest]) => (letter === '-A' ? `-A ${rest.join(' ')}` : [])),
    'COMMIT',
  ])
  const ruleset = parseIptablesSave(`${lines.join('\n')}\n`, family)
  if (ruleset === undefined) throw new Error('not a ruleset')
  return { asked: ['iptables-save'], ruleset }
}

interface Setting extends Partial<DirectorFirewallFacts> {
  /** Chains with the policy DROP. */
  readonly drops?: readonly string[]
  readonly family?: 4 | 6
}

function facts(
  { drops = [], family = 4, ...about }: Setting,
  rules: readonly string[],
): DirectorFirewallFacts {
  const links = { '192.0.2.21': 'eth0', '198.51.100.31': 'eth1' }
  const firewall = success(read(rules, drops, family))
  return { firewall, conntrack: false, loose: true, services, links, ...about }
}

/** The active director with these rules. */
export const filtered = (about: Setting, ...rules: readonly string[]) =>
  master(found => {
    Object.assign(found, { packetFilter: facts(about, rules) })
  })

/** A director without virtual servers, with these rules. */
export function filteringAdverts(
  instance: Partial<ExpectedInstance>,
  rules: Ruleset | readonly string[],
  about: Setting = {},
): Edit {
  const isText = rules.every(each => typeof each === 'string')
  const packetFilter = isText
    ? facts({ services: [], ...about }, rules)
    : facts({ services: [], firewall: success({ asked: ['nft'], ruleset: rules }) }, [])
  return found => {
    const expected = known(found.expected)
    for (const each of expected.instances) Object.assign(each, { group: '224.0.0.18' }, instance)
    Object.assign(expected, { virtualServers: 0, syncDaemon: undefined })
    Object.assign(found, { packetFilter, ipvs: undefined, syncDaemons: undefined })
  }
}

export const unicast = { group: undefined, peers: ['192.0.2.3'] } as const

const readFixture = (name: string): string =>
  readFileSync(new URL(`../../fixtures/firewall/${name}.txt`, import.meta.url), 'utf8')

/** What `nft -j list ruleset` and `iptables-save` print after the first start of these programs. */
export const defaults = {
  firewalld: parseNftRuleset(readFixture('firewalld-1.3.3'))?.readRuleset() ?? [],
  /** After `firewall-cmd --add-protocol=vrrp --add-protocol=ah`. */
  firewalldWithVrrp: parseNftRuleset(readFixture('firewalld-1.3.3-with-vrrp'))?.readRuleset() ?? [],
  ufw: ([4, 6] as const).flatMap(
    family => parseIptablesSave(readFixture(`ufw-0.36.2-ipv${family}`), family) ?? [],
  ),
} as const satisfies Readonly<Record<string, Ruleset>>

export const filteredBackup = (...rules: readonly string[]) =>
  backup(found => {
    Object.assign(found, { packetFilter: facts({}, rules) })
  })

/** Its sync daemon listens for the other director. */
export const filteredCopies = (...rules: readonly string[]) =>
  master(found => {
    Object.assign(known(found.expected), {
      syncDaemon: { interface: 'eth0', instance: 'VI_1', id: undefined },
    })
    Object.assign(found, { packetFilter: facts({}, rules) })
  })

export const unreadable = (firewall: Outcome<FirewallSnapshot>) => filtered({ firewall })
