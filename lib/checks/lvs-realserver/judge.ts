/**
 * Turns the facts of check_lvs_realserver into its result: runs the judge of each topic, and builds the first line, details
 * and metrics.
 */

import { addressesOf, familyOf, formatEndpoint, listPorts, namePorts } from '@lvs/host/addresses'
import { groupAlike } from '@lvs/host/data'
import { valueIfOk } from '@lvs/host/probes'
import { countMetric, group, type Metric, metricsOf, state } from '@lvs/plugin'
import { count, formatPhrase, joinPhrases, joinWords, type Phrase, say, withVerb } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { type CheckedVip, maxChecked, type ObservedFacts } from '#core/observed.ts'
import type { Finding } from '#findings.ts'
import { describeFirewall } from '#shared/firewall/sentences.ts'
import { judgeLosses } from '#shared/kernel/judge.ts'
import {
  clearImpactOnStandby,
  isBalancedHere,
  isNeededOnlyAsMaster,
  judgeDirectorLoop,
} from './also-director/judge.ts'
import { listUnfilteredExposures } from './arp/exposure.ts'
import { judgeArp } from './arp/judge.ts'
import { reportLimits, reportNoEntry, reportUnreadable } from './expected/judge.ts'
import { type ForwardedService, isOfDirector, type LocalServerFacts, type RealServerFacts } from './facts.ts'
import { describeDiversions, judgeFirewall } from './firewall/judge.ts'
import { judgeRemote } from './from-outside/judge.ts'
import { type GatewayVerdict, judgeGateways } from './gateway/judge.ts'
import { isLoopbackDown, judgeInterfaces, judgeUnreadableAddresses } from './interfaces/judge.ts'
import { judgeLoad, loadMetrics } from './load/judge.ts'
import type { RealServerOptions } from './options.ts'
import { judgeHalfOpen } from './path/judge/client-paths.ts'
import { judgePath } from './path/judge/judge.ts'
import { judgeHealthPorts } from './service/health-ports.ts'
import { joinServices, judgeClosedPorts, judgeUnreadableSockets } from './service/judge.ts'
import { judgeBacklog, judgeQueues } from './service/judge-queues.ts'
import { findListening, type ServicePortState } from './service/listening.ts'
import { addTunnelFix, adviseOnTunnels, judgeTunnels } from './tunnel/judge.ts'
import { judgeScript } from './vip-script/judge.ts'
import { judgeMissingVips, judgeNetmasks, leaveVipsToKeepalived } from './vips/judge.ts'
import {
  belongsHere,
  describeLocation,
  type ExpectedServerVip,
  isInUse,
  isReceived,
  listVips,
  locateVip,
} from './vips/vip-state.ts'

const noGateway: GatewayVerdict = { findings: [], words: [], details: [] }

export function judgeRealServer(
  { local, remote }: RealServerFacts,
  options: RealServerOptions,
): Finding | Promise<Finding> {
  if (local === undefined) return judgeRemote(remote, options)
  if (!isOfDirector(local)) return judgeLocal(local, options)
  // Only --local-service needs the code for HAProxy and nginx, so it is loaded here.
  return import('./on-director/judge.ts').then(({ judgeOnDirector }) => judgeOnDirector(local, options))
}

function judgeLocal(facts: LocalServerFacts, options: RealServerOptions): Finding {
  const { expected, path } = facts
  if (!expected.ok) return reportUnreadable(expected, facts)
  const { targets, gateways } = expected.value
  if (targets.length === 0) return reportLimits(facts, expected.value)[0] ?? reportNoEntry(facts)
  const sockets = valueIfOk(facts.sockets)
  const ports = sockets === undefined ? [] : findListening(targets, sockets)
  const vips = listVips(targets, facts)
  // Without IPv6, or after lo was down, no IPv6 VIP can be here: that is one problem.
  const isWithoutLo = isLoopbackDown(facts)
  const possible = vips.filter(
    ({ address }) => !(familyOf(address) === 6 && isWithoutLo) && path?.ipv6?.vips.includes(address) !== true,
  )
  const neededOnlyAsMaster = vips.filter(vip => isNeededOnlyAsMaster(vip, facts))
  const isNeeded = (vip: ExpectedServerVip): boolean => !neededOnlyAsMaster.includes(vip)
  const inUse = vips.filter(vip => isInUse(vip) || !isNeeded(vip)).map(({ address }) => address)
  // A closed port is only reported for a VIP that is here. Otherwise the missing VIP is the problem.
  const reachable = ports.filter(
    ({ target }) =>
      target.method === 'NAT' || target.redirect !== undefined || inUse.includes(target.vip ?? ''),
  )
  const closed = sockets === undefined ? [] : judgeClosedPorts(reachable, sockets, facts)
  const pathFindings = judgePath(path, targets)
  const serving = [...pathFindings.serving, ...judgeBacklog(path?.rises)]
  const isOwnGateway = targets.every(target => isBalancedHere(target, facts))
  const gateway = isOwnGateway ? noGateway : judgeGateways(targets, gateways, facts)
  const tunnels = judgeTunnels(targets, facts)
  const load = loadMetrics(facts, options)
  const problems = [
    ...judgeInterfaces(targets, vips, facts),
    ...judgeMissingVips(possible.filter(isNeeded), ports, facts).map(each => addTunnelFix(each, tunnels)),
    ...pathFindings.arriving,
    ...closed.map(finding => clearImpactOnStandby(finding, neededOnlyAsMaster)),
    ...judgeHealthPorts(reachable, facts),
    ...serving,
    // Without file descriptors the service cannot accept connections: that is one problem.
    ...(sockets === undefined || serving.length > 0 ? [] : judgeQueues(targets, sockets, path?.rises)),
    ...pathFindings.leaving,
    ...judgeLosses(facts.losses, pathFindings.arriving),
    ...judgeUnreadableAddresses(facts),
    ...judgeUnreadableSockets(facts),
    ...judgeArp(vips, facts, options),
    ...tunnels,
    ...reportLimits(facts, expected.value),
    ...judgeNetmasks(vips, path?.ways),
    ...gateway.findings,
    ...judgeDirectorLoop(vips, facts),
    ...judgeFirewall(targets, facts, options),
    ...judgeLoad(facts, load),
  ]
  if (problems.length === 0) problems.push(...judgeHalfOpen(path?.ways))
  const script = judgeScript(facts.script, options)
  problems.push(...script.filter(({ state }) => state !== 'OK'))
  return summarize({
    facts,
    targets,
    vips: vips.filter(belongsHere).filter(isNeeded),
    ports,
    load,
    usesGatewayVip: gateway.usesVip,
    notes: {
      words: [...describeDiversions(targets, facts), ...gateway.words],
      details: [...adviseOnTunnels(targets), ...gateway.details],
    },
    passed: script.filter(({ state }) => state === 'OK'),
    problems: joinServices(problems.map(problem => leaveVipsToKeepalived(problem, facts))),
  })
}

/** The input of `summarize`: the facts, and what the judges have concluded from them. */
interface SummaryInput {
  readonly facts: LocalServerFacts
  readonly targets: readonly ForwardedService[]
  /** The VIPs that belong on this host. */
  readonly vips: readonly ExpectedServerVip[]
  readonly ports: readonly ServicePortState[]
  readonly load: readonly Metric[]
  /** True if a route leads to a VIP of the directors; undefined without NAT. */
  readonly usesGatewayVip?: boolean | undefined
  /** Words for the first line if all is well, and details for -v. */
  readonly notes: { readonly words: readonly string[]; readonly details: readonly string[] }
  readonly problems: readonly Finding[]
  /** Findings that are OK. They add their sentences to the details, and their metrics. */
  readonly passed: readonly Finding[]
}

function summarize(judged: SummaryInput): Finding {
  const { facts, targets, vips, ports, load, usesGatewayVip, notes, problems, passed } = judged
  const hasRoutes = vips.every(({ route }) => route !== 'unknown')
  const sockets = valueIfOk(facts.sockets)
  const active = vips.filter(isReceived).length
  const notOnLo = vips.filter(vip => isReceived(vip) && !locateVip(vip).interfaces.includes('lo')).length
  const open = ports.filter(({ isOpen }) => isOpen).length
  const services = targets.filter(({ service }) => service !== undefined).length
  const metrics = [
    ...load,
    countMetric('vips', vips.length),
    countMetric('vips_bound', hasRoutes ? active : undefined),
    countMetric('vips_not_on_lo', hasRoutes ? notOnLo : undefined),
    countMetric('services', services),
    countMetric('services_listening', sockets && open),
    ...(usesGatewayVip === undefined ? [] : [countMetric('gateway_is_vip', Number(usesGatewayVip))]),
    ...passed.flatMap(metricsOf),
  ]
  const observed: ObservedFacts = {
    listens: services > 0 && sockets !== undefined ? open > 0 : undefined,
    vips: { needed: vips.length, bound: hasRoutes ? active : undefined, elsewhere: notOnLo },
    closed: facts.closed,
    usesGatewayVip,
    defaultGateways: listDefaultGateways(facts),
    checked: listChecked(targets),
  }
  const details = [
    ...vips.map(vip => describeVip(vip, ports)),
    ...(sockets === undefined ? [] : [`open ports according to ${sockets.from}`]),
    ...notes.details,
    ...passed.map(({ text }) => formatPhrase(text)),
    describeFirewall(facts.firewall),
  ]
  const average = load[0]?.value
  const shownLoad = average === undefined ? [] : [`load ${Math.round(average * 100) / 100} per core`]
  if (problems.length > 0) {
    const words = [
      ...(vips.length > 0 && hasRoutes ? [`${active} of ${count(vips.length, 'VIP')} in use`] : []),
      ...(ports.length > 0 ? [`${open} of ${count(services, 'port')} open`] : []),
      ...shownLoad,
    ]
    return group(words.join(', ') || 'this real server', problems, { metrics, details, observed })
  }
  const words = [
    ...describeLocations(vips),
    ...(ports.length > 0 ? [`${namePorts(ports.map(({ port }) => port))} open`] : []),
    ...describeQuiet(vips, facts),
    ...notes.words,
    ...shownLoad,
  ]
  return state('OK', joinPhrases(words, ', '), { metrics, details, observed })
}

function listDefaultGateways({ defaultRoutes }: LocalServerFacts): string[] | undefined {
  return (
    defaultRoutes &&
    Object.values(defaultRoutes).flatMap(routes => (routes?.ok && routes.value[0]?.gateway) || [])
  )
}

function listChecked(targets: readonly ForwardedService[]): CheckedVip[] {
  const groups = groupAlike(targets, ({ method, vip }) => (method === 'NAT' ? method : `${method} ${vip}`))
  return groups.slice(0, maxChecked).map(same => {
    const [{ method, vip }] = same
    const ports: string[] = listPorts(same.flatMap(({ service }) => service ?? []))
    return { method, vip: method === 'NAT' ? undefined : vip, ports }
  })
}

function describeVip(vip: ExpectedServerVip, ports: readonly ServicePortState[]): string {
  const methods = uniq(vip.targets.map(({ method }) => method)).join(' and ')
  const own = ports
    .filter(({ target }) => target.method !== 'NAT' && vip.targets.includes(target))
    .map(
      ({ target, port: { port, protocol }, isOpen }) =>
        `${formatEndpoint(target.redirect?.address ?? vip.address, port)} ${protocol} ${isOpen ? 'open' : 'closed'}`,
    )
  return [`${vip.address} (${methods}) is ${formatPhrase(describeLocation(locateVip(vip)))}`, ...own].join(
    ', ',
  )
}

function describeLocations(vips: readonly ExpectedServerVip[]): Phrase[] {
  return groupAlike(vips, vip => JSON.stringify(locateVip(vip))).map(
    same => say`${withVerb(addressesOf(same))} ${describeLocation(locateVip(same[0]))}`,
  )
}

/** Returns the text for an OK result if the check knows that no interface answers ARP or NDP for a VIP. */
function describeQuiet(vips: readonly ExpectedServerVip[], facts: LocalServerFacts): string[] {
  const names = uniq(vips.flatMap(({ address }) => facts.facing[address] ?? []))
  // An active director does answer.
  if (names.length === 0 || facts.director !== undefined) return []
  if (vips.some(vip => listUnfilteredExposures(vip, facts).length > 0)) return []
  const protocols = new Set(vips.map(({ address }) => (familyOf(address) === 4 ? 'ARP' : 'NDP')))
  return [`no ${[...protocols].toSorted().join(' or ')} answers on ${joinWords(names)}`]
}
