import { formatEndpoint } from '../../../../core/endpoint.ts'
import { type Finding, reportUnknown, state } from '../../../../core/finding.ts'
import { joinWords } from '../../../../core/text.ts'
import { judgeLimits } from '../../../packet-filter/limits.ts'
import { type Blockade, findBlockades } from '../../../packet-filter/packet-to-follow.ts'
import { describePacketFilter, describeRule, hintToPass } from '../../../packet-filter/words.ts'
import type { DirectorView } from '../../director-view.ts'
import { judgeAdverts, judgeCopies } from '../../roles/judge/adverts.ts'
import type { BalancedService } from '../facts.ts'
import { type DirectorJourney, listJourneys } from '../packets-to-follow.ts'
import { judgeMarks, judgeWideMarks } from './marks.ts'

/** Follows the packets of clients, and those of health checks. Only --firewall demands that the check can read the rules. */
export function judgePacketFilter(view: DirectorView): Finding[] {
  const { packetFilter, ipvs } = view.facts
  const firewall = packetFilter?.firewall ?? 'not asked'
  const isWithoutIpvs = ipvs?.ok === true && ipvs.value.noModule
  if (packetFilter === undefined || isWithoutIpvs) return []
  // Nobody has asked for it: a missing permission is not a problem, but this hop is unknown.
  const isOptional = firewall === 'not asked' || (!firewall.ok && !view.options.firewall)
  if (isOptional) return [state('OK', describePacketFilter(firewall))]
  if (!firewall.ok)
    return [reportUnknown('firewall-unreadable', firewall, 'the packet filter rules are unknown')]
  const { ruleset } = firewall.value
  const journeys = listJourneys(packetFilter, view.expected?.instances ?? [])
  const blockades = findBlockades(ruleset, journeys, subjectOf)
  const blocked = new Set(blockades.flatMap(each => each.journeys.map(subjectOf)))
  const others = journeys.filter(
    each => !isCheck(each) && (blocked.size === 0 || !blocked.has(subjectOf(each))),
  )
  const found = [
    ...blockades.map(each => describeBlockade(each, view)),
    ...judgeLimits(ruleset, others, nameServices),
    ...judgeAdverts(view, ruleset),
    // A rule is missing for clients too: one statement is enough.
    ...(blockades.some(({ stop }) => stop.isMissing) ? [] : judgeCopies(view, ruleset)),
    ...allowForStandby(view, [...judgeMarks(packetFilter), ...judgeWideMarks(ruleset, others, packetFilter)]),
  ]
  const details = [describePacketFilter(firewall)]
  return found.length > 0 ? found : [state('OK', 'the packet filter lets clients pass', { details })]
}

/** A script may set the marks when this director becomes MASTER. */
function allowForStandby(view: DirectorView, findings: Finding[]): Finding[] {
  if (holdsVips(view)) return findings
  if (view.expected?.notifies !== false) return []
  return findings.map(each => ({
    ...each,
    state: 'WARNING',
    text: `${each.text}; clients will notice it after a failover`,
  }))
}

/** One stop of a service is enough. Each real server has its own. */
function subjectOf(journey: DirectorJourney): string {
  const { service, server } = journey
  if (isCheck(journey)) return `check ${server?.address} ${server?.checked}`
  return `${nameService(service)} ${service.protocol} ${server?.address ?? ''}`
}

function isCheck({ kind }: DirectorJourney): boolean {
  return kind === 'check' || kind === 'reply'
}

function describeBlockade({ stop, journeys }: Blockade<DirectorJourney>, view: DirectorView): Finding {
  const checks = journeys.filter(isCheck)
  // keepalived removes a real server whose health checks fail: its clients do not notice it.
  const removed = new Set(checks.map(({ server }) => server?.address))
  const clients = journeys.filter(
    each => !isCheck(each) && (each.server === undefined || !removed.has(each.server.address)),
  )
  const [first] = clients.length === 0 ? checks : clients
  const shown = first ?? journeys[0]
  const hint = hintToPass(stop, [shown.packet, ...journeys.map(({ packet }) => packet)])
  const servers = joinWords([...new Set(journeys.flatMap(({ server }) => server?.address ?? []))])
  if (clients.length === 0) {
    const direction = shown.kind === 'check' ? 'to' : 'from'
    const text = `the packet filter drops ${shown.packet.protocol === 'icmpv6' ? 'neighbour discovery' : 'packets'} ${direction} ${servers}${describeRule(stop)}: health checks fail`
    return state('WARNING', text, { rule: 'real-server-filtered', hint })
  }
  const services = nameServices(clients)
  if (shown.kind === 'error') {
    const text = `the packet filter drops ICMP errors of this host${describeRule(stop)}: clients of ${services} never learn that large packets do not fit into the tunnel`
    return state('WARNING', text, { rule: stop.isMissing ? 'firewall' : 'firewall-refuses', hint })
  }
  const isActive = clients.some(({ service }) => holdsVips(view, service.address))
  const effect = isActive ? 'get no answer' : 'will get no answer after a failover'
  const text = describeStop(stop.how, stop.to, shown, { services, servers, rule: describeRule(stop) })
  const rule = stop.isMissing ? 'firewall' : 'firewall-refuses'
  return state(
    isActive ? 'CRITICAL' : 'WARNING',
    stop.how === 'redirected' ? text : `${text}: they ${effect}`,
    { rule, hint },
  )
}

interface Names {
  readonly services: string
  readonly servers: string
  readonly rule: string
}

function describeStop(
  how: 'dropped' | 'redirected' | 'masked',
  to: string | undefined,
  { kind }: DirectorJourney,
  { services, servers, rule }: Names,
): string {
  if (how === 'redirected')
    return `the packet filter sends clients of ${services} to ${to}, not to IPVS${rule}`
  if (how === 'masked')
    return `the packet filter replaces the addresses of clients of ${services}, so real servers answer the director${rule}`
  switch (kind) {
    case 'next':
      return `the packet filter drops all but the first packet of clients of ${services}${rule}`
    case 'forwarded':
      return `the packet filter drops what IPVS forwards for clients of ${services}${rule}`
    case 'answer':
      return `the packet filter drops answers of ${servers} to clients of ${services}${rule}`
    case 'discovery':
      return `the packet filter drops neighbour discovery for clients of ${services}${rule}`
    default:
      return `the packet filter drops packets of clients to ${services}${rule}`
  }
}

function nameServices(journeys: readonly DirectorJourney[]): string {
  return joinWords([...new Set(journeys.map(({ service }) => nameService(service)))], 3)
}

function nameService({ address, port = 0, protocol }: BalancedService): string {
  const name = formatEndpoint(address ?? '', port)
  return protocol === 'TCP' ? name : `${name}/${protocol.toLowerCase()}`
}

/** Without VRRP, every director serves. */
function holdsVips({ network, instances }: DirectorView, vip?: string): boolean {
  if (instances.length === 0 || network === undefined) return true
  return network.holdings.some(({ address, quiet }) => !quiet && (vip === undefined || vip === address))
}
