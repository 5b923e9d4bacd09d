/** Builds the firewall commands that accept packets whose connection is unknown to connection tracking. */

import { groupAlike } from '@lvs/host/data'
import { type Action, fix } from '@lvs/host/findings'
import { type Chain, follow, inboundHooks, type Packet, programIn, type Ruleset } from '@lvs/host/firewall'
import { quoteWord } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { commandToSet, keepFilterRule, keepSysctls, type SysctlSetting } from '#advice/persistent-fixes.ts'
import type { BlockedPackets } from '#shared/firewall/packet-to-follow.ts'
import { hintToPass, isManagedByFirewalld, isManagedByUfw } from '#shared/firewall/sentences.ts'
import type { BalancedService, DirectorFirewallFacts } from '../facts.ts'
import type { DirectorJourney } from '../packets-to-follow.ts'

/** The TCP packets to one address or network. Without ports: all of them. */
interface TcpMatch {
  readonly family: 4 | 6
  readonly address: string
  /** `80`, `8000:8010` */
  readonly ports: readonly string[]
}

/**
 * The maximum number of firewall rules in a hint. A long JSON result omits a hint of more than 1,000 characters.
 * The next run of the check prints the rest.
 */
const maxRules = 4

/** The maximum number of ports in one rule. The limit of multiport is 15, and a range counts twice. */
const maxPorts = 7

/**
 * Returns the hint that lets packets pass which connection tracking does not know.
 * Removing the rule rarely helps: a later rule or the policy drops the same packets.
 */
export function hintForTracking(
  { stop, journeys }: BlockedPackets<DirectorJourney>,
  ruleset: Ruleset,
  facts: DirectorFirewallFacts,
): Action[] {
  const [{ kind, packet }] = journeys
  const services = journeys.map(({ service }) => service)
  if (isManagedByFirewalld(stop.chain)) {
    const needsTracking = facts.conntrack === false && services.some(usesNat)
    return [needsTracking ? trackNat(ruleset, facts.services) : untrack(services)]
  }
  const isUfw = isManagedByUfw(stop.chain) || /^ufw6?-/.test(stop.chain.name)
  if (kind === 'answer') {
    const answers = journeys.flatMap(journey => (journey.kind === 'answer' ? journey.packet : []))
    if (!isUfw) return hintToPass({ ...stop, isMissing: true }, [packet, ...answers])
    const rules = answers.map(
      ({ protocol, source, sourcePort }) =>
        `ufw route allow proto ${protocol} from ${source}${sourcePort ? ` port ${sourcePort}` : ''}`,
    )
    return [
      fix(
        'Allow the answers',
        uniq(rules)
          .slice(0, 2 * maxRules)
          .join(' && '),
      ),
    ]
  }
  const targets = groupTargets(services.filter(({ family }) => family === packet.family)).slice(0, maxRules)
  if (isUfw) return [acceptInUfw(packet.family, targets)]
  const commands = targets.map(target => commandToAccept(stop.chain, target))
  return [keepFilterRule(fix('Accept these packets', commands.join(' && ')))]
}

function usesNat({ servers }: BalancedService): boolean {
  return servers.some(({ method }) => method === 'NAT')
}

/**
 * Returns the action that exempts services from connection tracking. firewalld drops invalid packets before all rules of the
 * user, but its zones accept untracked packets.
 */
function untrack(services: readonly BalancedService[]): Action {
  const commands = listExemptions(groupTargets(services))
  return fix('Exempt these services from connection tracking', commands.join(' && '))
}

function listExemptions(targets: readonly TcpMatch[]): string[] {
  const exempt = (target: TcpMatch): string =>
    `firewall-cmd --direct --add-rule ipv${target.family} raw PREROUTING 0 ${matchInIptables(target)} -j CT --notrack`
  const rules = targets.slice(0, maxRules).map(exempt)
  return rules.length === 0 ? [] : [...rules, 'firewall-cmd --runtime-to-permanent']
}

const tracking: readonly SysctlSetting[] = [['net.ipv4.vs.conntrack', 1]]

/**
 * Returns the action that turns on net.ipv4.vs.conntrack for NAT.
 * With it, all but the first packet of DR and TUN are invalid, so these services must be exempt first.
 */
function trackNat(ruleset: Ruleset, services: readonly BalancedService[]): Action {
  const endangered = services.filter(
    service =>
      (service.protocol === 'TCP' || service.mark !== undefined) &&
      service.servers.some(({ method }) => method !== 'NAT'),
  )
  if (
    endangered.some(
      service => usesNat(service) || (service.mark !== undefined && service.marked === undefined),
    )
  )
    return fix(
      'Exempt all services with DR or TUN from connection tracking, and then set net.ipv4.vs.conntrack=1',
    )
  const targets = groupTargets(endangered).filter(match => !isExempt(ruleset, match))
  const exemptions = listExemptions(targets)
  if (targets.length > maxRules)
    return fix(
      'Exempt DR and TUN from connection tracking, and then run the check again',
      exemptions.join(' && '),
    )
  const text = `Turn on connection tracking for NAT${targets.length > 0 ? ', but not for DR and TUN' : ''}`
  return keepSysctls(fix(text, [...exemptions, commandToSet(tracking)].join(' && ')), tracking)
}

function isExempt(ruleset: Ruleset, { family, address, ports }: TcpMatch): boolean {
  const packet: Packet = {
    family,
    protocol: 'tcp',
    address,
    place: 'local',
    in: ['not lo'],
    states: ['invalid'],
    flags: ['ack'],
  }
  const ends = (ports.length === 0 ? ['1:65535'] : ports).flatMap(each => each.split(':').map(Number))
  return ends.every(port => follow(ruleset, inboundHooks, { ...packet, port }) === undefined)
}

/**
 * Returns the action that edits before.rules of ufw.
 * The rules of the command ufw come after the one that drops invalid packets.
 */
function acceptInUfw(family: 4 | 6, targets: readonly TcpMatch[]): Action {
  const suffix = family === 6 ? '6' : ''
  const edits = targets.map(
    target => `-e '/^# End required lines/a -A ufw${suffix}-before-input ${acceptInIptables(target)}'`,
  )
  return fix('Accept these packets', `sed -i ${edits.join(' ')} /etc/ufw/before${suffix}.rules && ufw reload`)
}

function commandToAccept({ table, name }: Chain, target: TcpMatch): string {
  const [program = '', ...names] = table.split(' ').map(quoteWord)
  if (program !== 'nft')
    return `${programIn(program, names)} -I ${quoteWord(name)} ${acceptInIptables(target)}`
  const { family, address, ports } = target
  const service = ports.length === 0 ? 'meta l4proto tcp' : `tcp dport ${ports.join().replaceAll(':', '-')}`
  const match = `${family === 6 ? 'ip6' : 'ip'} daddr ${address} ${service.replace(/\S+,\S+/, '{ $& }')}`
  return `nft insert rule ${names.join(' ')} ${quoteWord(name)} ${match} ct state invalid accept`
}

function acceptInIptables(target: TcpMatch): string {
  return `${matchInIptables(target)} -m conntrack --ctstate INVALID -j ACCEPT`
}

function matchInIptables({ address, ports }: TcpMatch): string {
  const option = ports.length > 1 ? '-m multiport --dports' : '--dport'
  return `-d ${address} -p tcp${ports.length === 0 ? '' : ` ${option} ${ports.join()}`}`
}

/** Groups the addresses and ports of services into as few matches as possible. */
function groupTargets(services: readonly BalancedService[]): TcpMatch[] {
  return groupAlike(services.flatMap(listTargets), ({ address }) => address).flatMap(same => {
    const whole = same.find(({ ports }) => ports.length === 0)
    if (whole !== undefined) return whole
    const ports = uniq(same.flatMap(match => match.ports)).sort(
      (one, other) => Number.parseInt(one, 10) - Number.parseInt(other, 10),
    )
    const chunks = Map.groupBy(ports, (_, at) => Math.floor(at / maxPorts))
    return [...chunks.values()].map(chunk => ({ ...same[0], ports: chunk }))
  })
}

function listTargets({ family, address, port, marked }: BalancedService): TcpMatch[] {
  if (marked === undefined)
    return address === undefined ? [] : [{ family, address, ports: port ? [`${port}`] : [] }]
  const ports = marked.ports.map(([from, to]) => (from === to ? `${from}` : `${from}:${to}`))
  return marked.addresses.map(address => ({ family, address, ports }))
}
