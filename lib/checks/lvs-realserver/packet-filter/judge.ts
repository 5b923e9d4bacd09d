import { type Finding, reportUnknown, state } from '../../../core/finding.ts'
import { joinWords } from '../../../core/text.ts'
import { judgeLimits } from '../../packet-filter/limits.ts'
import { type Blockade, findBlockades } from '../../packet-filter/packet-to-follow.ts'
import { describeRule, hintToPass, nameRule } from '../../packet-filter/words.ts'
import { type LocalFacts, servedAddress, type Target } from '../facts.ts'
import type { RealServerOptions } from '../options.ts'
import { describeEffect, namePorts } from '../words.ts'
import { listJourneys, placeOf, type ServerJourney } from './packets-to-follow.ts'

/** All packets of the service must pass. A filter that cannot be read matters only with --firewall. */
export function judgePacketFilter(
  targets: readonly Target[],
  facts: LocalFacts,
  options: Pick<RealServerOptions, 'firewall'>,
): Finding[] {
  const { firewall } = facts
  if (firewall === 'not asked') return []
  if (!firewall.ok)
    return options.firewall
      ? [reportUnknown('firewall-unreadable', firewall, 'the packet filter rules are unknown')]
      : []
  const journeys = listJourneys(targets, facts)
  const blockades = findBlockades(firewall.value.ruleset, journeys, subjectOf)
  const found = blockades.flatMap(each => describeBlockade(each, facts) ?? [])
  if (found.length > 0) return found
  const clients = journeys.filter(({ kind }) => kind !== 'health check')
  return judgeLimits(firewall.value.ruleset, clients, namePlace)
}

/**
 * Health checks and clients meet different rules, except behind NAT. Of each, the first packet that ends is enough: if the
 * checks of all directors fail, no rule is about a single one.
 */
function subjectOf({ target, kind }: ServerJourney): string {
  const isCheck = kind === 'health check' && target.method !== 'NAT'
  return `${isCheck ? kind : ''} ${JSON.stringify(target)}`
}

function namePlace(journeys: readonly ServerJourney[]): string {
  const ports = namePorts(journeys.flatMap(({ target }) => target.service ?? []))
  const addresses = joinWords([
    ...new Set(journeys.flatMap(({ packet }) => packet.address ?? packet.source ?? [])),
  ])
  return addresses === '' ? ports : `${ports} of ${addresses}`
}

function describeBlockade(
  { stop, journeys }: Blockade<ServerJourney>,
  facts: LocalFacts,
): Finding | undefined {
  const clients = journeys.filter(({ kind }) => kind !== 'health check')
  const [first] = clients.length === 0 ? journeys : clients
  if (first === undefined) return undefined
  const place = namePlace(clients.length === 0 ? journeys : clients)
  const hint = hintToPass(stop, [first.packet, ...journeys.map(({ packet }) => packet)])
  if (stop.how === 'redirected') {
    const to = placeOf(stop.to, first)
    const answer = to && facts.redirects?.[to.name]
    if (to === undefined || answer === undefined || answer === 'answers') return undefined
    const problem = answer === 'refuses' ? 'refuses connections' : 'does not answer'
    const text = `the packet filter sends ${place} to ${to.name}, which ${problem} (${nameRule(stop)})`
    return state('CRITICAL', text, { rule: 'firewall-refuses', hint })
  }
  if (first.kind === 'discovery') {
    const text = `the packet filter blocks neighbour discovery${describeRule(stop)}: the directors cannot find this host by IPv6`
    return state('CRITICAL', text, { rule: stop.isMissing ? 'firewall' : 'firewall-refuses', hint })
  }
  const what = {
    request: '',
    answer: 'answers from ',
    tunnel: 'the tunnel to ',
    'health check': '',
  }[first.kind]
  const director = clients.length === 0 ? first.packet.source : undefined
  const subject = director === undefined ? `${what}${place}` : `the director ${director}`
  const problem = `the packet filter blocks ${subject}${describeRule(stop)}`
  const rule = stop.isMissing ? 'firewall' : 'firewall-refuses'
  return state('CRITICAL', `${problem}: ${describeLoss(clients, journeys)}`, { rule, hint })
}

function describeLoss(clients: readonly ServerJourney[], all: readonly ServerJourney[]): string {
  if (clients.length === 0) return 'health checks fail, so clients are sent to other real servers'
  const hasOwnChecks = clients.some(
    ({ target }) => target.rip !== undefined && target.rip !== servedAddress(target),
  )
  return describeEffect('do not reach the service', hasOwnChecks ? all.length === clients.length : undefined)
}
