/**
 * Builds the texts and hints for findings about the firewall: names of rules and chains, and commands that let packets pass.
 * A stop is where a packet ends. It has no `rule` if the policy decides, and `isMissing` if no rule allows the packet.
 * The `table` of a chain begins with its program: `iptables raw`, `nft inet filter`.
 */

import { type Action, disruptiveStep, fix, runCommand, type Values } from '@lvs/host/findings'
import {
  type Chain,
  type FilterPosition,
  type FirewallRule,
  type Packet,
  type PacketStop,
  programIn,
  removalOf,
  describeRule as summarizeRule,
} from '@lvs/host/firewall'
import { joinWords, plural, quoteWord, shorten } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { keepFilterRule } from '#advice/persistent-fixes.ts'
import type { FirewallFacts } from './facts.ts'
import { adviseOwner, findOwner, findZoneOf } from './owners.ts'

/** Names the rule that decides, or only its chain for a policy: `iptables INPUT -p tcp --dport 80 -j DROP`. */
export function nameRule(stop: PacketStop): string {
  const { rule, chain } = stop
  if (stop.isMissing || rule === undefined) return nameChain(stop)
  return shorten(`${nameChain(stop)} ${nameContent(chain, rule)}`, 160)
}

/**
 * Formats the deciding rule in parentheses, for the end of a sentence.
 * If a rule is missing, it names the chain that should have it.
 */
export function describeRule(stop: PacketStop): string {
  const { clients = [] } = stop
  const who = `${plural(clients.length, 'the only recent client', 'all recent clients')}, ${joinWords(clients, 2)}`
  const rule = stop.isMissing ? `, which no rule of ${nameChain(stop)} allows` : ` (${nameRule(stop)})`
  return clients.length === 0 ? rule : ` for ${who}${rule}`
}

export function valuesOfStop(stop: PacketStop): Values {
  return { [stop.isMissing ? 'chain' : 'filterRule']: nameRule(stop), how: stop.how, to: stop.to }
}

export function ruleOfStop({ isMissing }: PacketStop): 'firewall' | 'firewall-refuses' {
  return isMissing ? 'firewall' : 'firewall-refuses'
}

/** Returns the variant `keepalived` if keepalived wrote the rule itself. The findings about keepalived.conf explain such drops. */
export function variantOfStop({ chain, rule }: PacketStop): 'keepalived' | undefined {
  return rule !== undefined && findOwner({ chain, rule }) === 'keepalived' ? 'keepalived' : undefined
}

export function hintToRaise({ chain, rule }: FilterPosition): Action[] {
  const owner = findOwner({ chain, rule })
  const place = owner === undefined ? '' : ` in ${owner}`
  return [fix(`Raise the limit of this rule${place}: ${nameContent(chain, rule)}`)]
}

/** Returns the text of a rule. For nft and tc, it adds a summary, because they identify a rule by its number. */
function nameContent({ table }: Chain, rule: FirewallRule): string {
  return /^(?:nft|tc) /.test(table) ? `${rule.text}: ${summarizeRule(rule)}` : rule.text
}

/** Names a chain: `iptables INPUT`, `iptables -t raw PREROUTING`, `nft inet filter input`. */
export function nameChain({ chain: { table, name } }: Pick<PacketStop, 'chain'>): string {
  const [program = '', ...names] = table.split(' ')
  return `${/^ip6?tables/.test(program) ? programIn(program, names) : table} ${name}`
}

/** The action that lets these packets pass: remove the rule that drops them, or add the one that is missing. */
export function hintToPass(stop: PacketStop, packets: readonly [Packet, ...Packet[]]): Action[] {
  const { chain, rule, isMissing } = stop
  if (isMissing || rule === undefined) return [allow(chain, packets)]
  const byOwner = adviseOwner({ chain, rule }, packets[0])
  const removal = removalOf(chain, rule)
  // The removal of a NAT rule gets a warning: unlike a rule that drops packets, it may serve other clients.
  const isNat: boolean = /\b(?:[ds]nat|masquerade|redirect|netmap|tproxy)\b/i.test(rule.text)
  const command = removal && isNat ? disruptiveStep(removal, 'any service that needs this rule') : removal
  return byOwner ?? [keepFilterRule(fix('Remove the rule', command))]
}

function allow(chain: Chain, packets: readonly [Packet, ...Packet[]]): Action {
  const [packet] = packets
  const { protocol, port } = packet
  const ports = uniq(packets.flatMap(packet => (packet.protocol === protocol ? (packet.port ?? []) : [])))
  const [program = '', ...names] = chain.table.split(' ').map(quoteWord)
  // Programs that manage the rules would remove one that they do not know.
  const manager = port === undefined ? undefined : findManager(chain)
  if (manager === 'ufw') return runCommand(`ufw allow ${ports.join(',')}/${protocol}`)
  if (manager === 'firewalld') {
    const zone = findZoneOf(chain)
    const add = [
      ...(zone === undefined ? [] : [`--zone=${quoteWord(zone)}`]),
      ...ports.map(port => `--add-port=${port}/${protocol}`),
    ].join(' ')
    return runCommand(`firewall-cmd ${add}; firewall-cmd --permanent ${add}`)
  }
  const sources = uniq(packets.flatMap(({ source }) => source ?? []))
  const command =
    program === 'nft'
      ? `nft insert rule ${names.join(' ')} ${quoteWord(chain.name)} ${describeForNft(packet, ports, sources)} accept`
      : `${programIn(program, names)} -I ${quoteWord(chain.name)} ${describeForIptables(packet, ports, sources)} -j ACCEPT`
  return keepFilterRule(runCommand(command))
}

/** The program that manages the rules for incoming packets. */
function findManager(chain: Chain): 'ufw' | 'firewalld' | undefined {
  const { table, name } = chain
  if (table.endsWith(' firewalld') && name.startsWith('filter_IN')) return 'firewalld'
  return isManagedByUfw(chain) && name === 'INPUT' ? 'ufw' : undefined
}

/**
 * True if firewalld manages the chain. firewalld has its own table or, with its older backend, chains in the tables of
 * iptables.
 */
export function isManagedByFirewalld({ table, rules }: Chain): boolean {
  const isOwn = (name: string) => /^(?:INPUT|FORWARD)_direct$/.test(name)
  return (
    table.endsWith(' firewalld') ||
    rules.some(({ actions }) => actions.some(action => 'chain' in action && isOwn(action.chain)))
  )
}

export function isManagedByUfw({ rules }: Chain): boolean {
  return rules.some(({ actions }) =>
    actions.some(action => 'chain' in action && /^ufw6?-/.test(action.chain)),
  )
}

/** How protocols are written in commands. The name vrrp is not in the /etc/protocols of every host. */
const spellings: Readonly<Record<string, string>> = { icmpv6: 'ipv6-icmp', vrrp: '112' }

function listForNft(values: readonly (string | number)[]): string {
  return values.length > 1 ? `{ ${values.join(', ')} }` : values.join()
}

function describeForNft(packet: Packet, ports: readonly number[], sources: readonly string[]): string {
  if (isEstablishedPacket(packet)) return 'ct state established,related'
  const { family, protocol, address } = packet
  const ip = family === 6 ? 'ip6' : 'ip'
  const from = sources.length === 0 ? '' : `${ip} saddr ${listForNft(sources)} `
  if (ports.length > 0) return `${from}${protocol} dport ${listForNft(ports)}`
  const to = address === undefined ? '' : `${ip} daddr ${address} `
  return `${from}${to}meta l4proto ${spellings[protocol] ?? protocol}`
}

/**
 * True if the packet belongs to an established connection.
 * Any firewall needs a rule for these, to let in the responses to this host's requests.
 */
function isEstablishedPacket({ states }: Packet): boolean {
  return states?.every(state => state === 'established') === true
}

function describeForIptables(packet: Packet, ports: readonly number[], sources: readonly string[]): string {
  if (isEstablishedPacket(packet)) return '-m conntrack --ctstate ESTABLISHED,RELATED'
  const { protocol, address } = packet
  const name = protocol === 'ipencap' ? '4' : (spellings[protocol] ?? protocol)
  const from = sources.length === 0 ? '' : `-s ${sources.join(',')} `
  if (ports.length > 1) return `${from}-p ${name} -m multiport --dports ${ports.join(',')}`
  if (ports.length === 1) return `${from}-p ${name} --dport ${ports[0]}`
  return `${from}${address === undefined ? '' : `-d ${address} `}-p ${name}`
}

/** Describes for -v whether and how the firewall was read. */
export function describeFirewall(firewall: FirewallFacts): string {
  if (firewall === 'not asked') return 'the firewall was not checked: use --firewall to read it with sudo'
  if (!firewall.ok) return `the firewall was not checked: ${firewall.text}`
  const { asked, ruleset, gap, doubt = gap?.text } = firewall.value
  if (doubt !== undefined) return `a part of the firewall was not checked: ${gap?.text ?? doubt}`
  if (asked.length === 0) return 'the kernel has no firewall'
  const policies = ruleset.flatMap(({ table, name, base }) =>
    base?.drops === true ? [`${table} ${name} drops packets that no rule matches`] : [],
  )
  return `the firewall was read with ${joinWords([...asked])}${policies.map(policy => `; ${policy}`).join('')}`
}
