import { namePorts } from '@lvs/host/addresses'
import { thisHost } from '@lvs/host/findings'
import type { Ruleset } from '@lvs/host/firewall'
import { joinWords, say } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { forecast } from '#advice/forecast.ts'
import type { Finding } from '#findings.ts'
import { firewallIfRead } from '#shared/firewall/facts.ts'
import { judgeLimits, reportUnreadable } from '#shared/firewall/judge.ts'
import { type BlockedPackets, findBlockedPackets } from '#shared/firewall/packet-to-follow.ts'
import { describeRule, hintToPass, nameRule, ruleOfStop, variantOfStop } from '#shared/firewall/sentences.ts'
import { type ForwardedService, type LocalServerFacts, servedAddress } from '../facts.ts'
import type { RealServerOptions } from '../options.ts'
import { reconcileWithConnections } from '../running/judge.ts'
import { aboutTargets, impactOf } from '../sentences.ts'
import { socketEndpointOf } from '../service/listening.ts'
import { listJourneys, parseRedirectEndpoint, type ServerJourney } from './packets-to-follow.ts'
import { report } from './rules.ts'

type FilterFacts = Pick<
  LocalServerFacts,
  'firewall' | 'facing' | 'interfaces' | 'directors' | 'clients' | 'redirects' | 'connected'
>

/**
 * Reports firewall rules that stop or limit packets of the service.
 * A firewall that cannot be read is reported only with --firewall.
 */
export function judgeFirewall(
  targets: readonly ForwardedService[],
  facts: FilterFacts,
  options: Pick<RealServerOptions, 'firewall' | 'state'>,
): Finding[] {
  const { firewall } = facts
  if (firewall === 'not asked') return []
  if (!firewall.ok) return options.firewall ? [reportUnreadable(firewall, options)] : []
  const { ruleset, gap } = firewall.value
  const unread = gap !== undefined && options.firewall ? [reportUnreadable(gap, options)] : []
  return [...reconcileWithConnections(judgeRules(ruleset, targets, facts), facts), ...unread]
}

/** Returns the words of an OK result for rules that give the clients to another program, such as a container. */
export function describeDiversions(targets: readonly ForwardedService[], facts: FilterFacts): string[] {
  const ruleset: Ruleset = firewallIfRead(facts.firewall)?.ruleset ?? []
  if (!ruleset.some(({ base }) => base?.isNat)) return []
  const requests = listJourneys(targets, facts).filter(({ kind }) => kind === 'request')
  return findBlockedPackets(ruleset, requests, blockadeKeyOf).flatMap(({ stop, journeys }) =>
    stop.how === 'redirected' && stop.to !== 'this host'
      ? `the firewall sends ${namePlace(journeys)} to ${stop.to}`
      : [],
  )
}

function judgeRules(ruleset: Ruleset, targets: readonly ForwardedService[], facts: FilterFacts): Finding[] {
  const journeys = listJourneys(targets, facts)
  const blockades = findBlockedPackets(ruleset, journeys, blockadeKeyOf)
  const found = blockades.flatMap(blockade => describeBlockade(blockade, facts) ?? [])
  if (found.length > 0) return found
  const clients = journeys.filter(({ kind }) => kind !== 'health check')
  return judgeLimits(ruleset, clients, namePlace, limited => ({
    about: aboutTargets(limited.map(({ target }) => target)),
  }))
}

/**
 * Returns the key under which only the first blocked packet is reported.
 * Health checks and clients meet different rules, except behind NAT.
 * One packet of each is enough: if the checks of all directors fail, no rule is about a single one.
 */
function blockadeKeyOf({ target, kind }: ServerJourney): string {
  const isCheck = kind === 'health check' && target.method !== 'NAT'
  return `${isCheck ? kind : ''} ${JSON.stringify(target)}`
}

function namePlace(journeys: readonly ServerJourney[]): string {
  const ports = namePorts(journeys.flatMap(({ target }) => socketEndpointOf(target).service ?? []))
  const addresses = joinWords(uniq(journeys.flatMap(({ packet }) => packet.address ?? packet.source ?? [])))
  return addresses === '' ? ports : `${ports} of ${addresses}`
}

/** Makes the finding for the packets that one rule stops. A redirect is only reported if its target has failed a test. */
function describeBlockade(
  { stop, journeys }: BlockedPackets<ServerJourney>,
  facts: FilterFacts,
): Finding | undefined {
  const clients = journeys.filter(({ kind }) => kind !== 'health check')
  const blocked = clients.length === 0 ? journeys : clients
  const [first] = blocked
  if (first === undefined) return undefined
  const place = namePlace(blocked)
  const actions = hintToPass(stop, [first.packet, ...journeys.map(({ packet }) => packet)])
  const about = aboutTargets(journeys.map(({ target }) => target))
  const values = { blocks: first.kind, filterRule: nameRule(stop) }
  const rule = ruleOfStop(stop)
  if (stop.how === 'redirected') {
    const to = parseRedirectEndpoint(stop.to, first)
    const answer = to && facts.redirects?.[to.name]
    if (to === undefined || answer === undefined || answer === 'answers') return undefined
    const problem = answer === 'refuses' ? 'refuses connections' : 'does not answer'
    const text = `the firewall sends ${place} to ${to.name}, which ${problem} (${nameRule(stop)})`
    return report('firewall-refuses', text, { about, values: { ...values, sendsTo: to.name }, actions })
  }
  if (first.kind === 'discovery') {
    const text = say`the firewall blocks neighbour discovery${describeRule(stop)}: the directors cannot find ${thisHost} by IPv6`
    return report(rule, text, { about, clients: 'nothing yet', values, actions })
  }
  const what = { request: '', answer: 'answers from ', tunnel: 'the tunnel to ', 'health check': '' }
  const director = clients.length === 0 ? first.packet.source : undefined
  const subject = director === undefined ? `${what[first.kind]}${place}` : `the director ${director}`
  const problem = `the firewall blocks ${subject}${describeRule(stop)}`
  const hasOwnChecks = clients.some(
    ({ target }) => target.rip !== undefined && target.rip !== servedAddress(target),
  )
  // Health checks pass if this rule stops none of them. That is only known if they go to another address than the clients.
  const checksPass =
    clients.length === 0 ? false : hasOwnChecks ? journeys.length === clients.length : undefined
  const effect =
    clients.length === 0
      ? ': health checks fail, so clients are sent to other real servers'
      : forecast('do not reach the service', checksPass)
  const found = { about, clients: impactOf(checksPass), values: { ...values, checksPass }, actions }
  return report(rule, say`${problem}${effect}`, { ...found, variant: variantOfStop(stop) })
}
