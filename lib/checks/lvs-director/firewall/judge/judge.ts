import {
  type Action,
  firewallGap,
  joinAbout,
  type ProblemSubjects,
  placeholder,
  thisHost,
} from '@lvs/host/findings'
import type { PacketStop, Ruleset } from '@lvs/host/firewall'
import { state } from '@lvs/plugin'
import { type Phrase, say } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { Finding } from '#findings.ts'
import { judgeLimits, reportUnreadable } from '#shared/firewall/judge.ts'
import { type BlockedPackets, findBlockedPackets } from '#shared/firewall/packet-to-follow.ts'
import {
  describeFirewall,
  describeRule,
  hintToPass,
  ruleOfStop,
  valuesOfStop,
  variantOfStop,
} from '#shared/firewall/sentences.ts'
import { mayBeSetUp, reportAwaited } from '#shared/takeover/judge.ts'
import { type DirectorView, holdsVips } from '../../director-view.ts'
import { listHosts } from '../../sentences.ts'
import { type DirectorJourney, listJourneys, listSyncDaemonPackets } from '../packets-to-follow.ts'
import { report } from '../rules.ts'
import { aboutService, nameService, nameServices } from '../services.ts'
import { judgeAdverts } from './adverts.ts'
import { judgeMarks } from './marks.ts'
import { isLostByTracking, judgeClosing } from './tracking.ts'
import { hintForTracking } from './tracking-hints.ts'

/**
 * Traces the packets of clients, health checks and adverts through the firewall rules.
 * Unreadable rules are only a problem with --firewall.
 */
export function judgeFirewall(view: DirectorView): Finding[] {
  const { packetFilter, ipvs } = view.facts
  const firewall = packetFilter?.firewall ?? 'not asked'
  const isWithoutIpvs = ipvs?.ok === true && ipvs.value.noModule
  if (packetFilter === undefined || isWithoutIpvs) return []
  // Without --firewall, a missing permission is not a problem, but this hop is unknown.
  const isOptional = firewall === 'not asked' || (!firewall.ok && !view.options.firewall)
  if (isOptional) return [state('OK', describeFirewall(firewall))]
  if (!firewall.ok) return [reportUnreadable(firewall, view.options)]
  // `gap`: some rules could not be read. `doubt`: the check cannot tell whether one of its packets passes.
  const { ruleset, gap, doubt } = firewall.value
  const journeys = listJourneys(packetFilter, view.expected?.instances ?? [])
  const blockades = findBlockedPackets(ruleset, journeys, subjectOf)
  const blocked = new Set(blockades.flatMap(blockade => blockade.journeys.map(subjectOf)))
  const passingJourneys = journeys.filter(
    journey => !isHealthCheck(journey) && (blocked.size === 0 || !blocked.has(subjectOf(journey))),
  )
  const failing = new Set(
    blockades.flatMap(blockade => blockade.journeys.flatMap(one => (isHealthCheck(one) ? [] : one.service))),
  )
  const working = passingJourneys.filter(({ service }) => !failing.has(service))
  const found = [
    ...blockades.map(blockade => {
      const isTracking = blockade.journeys.every(journey => isLostByTracking(ruleset, journey))
      const hint = isTracking ? hintForTracking(blockade, ruleset, packetFilter) : undefined
      return describeBlockade(blockade, view, hint)
    }),
    ...judgeLimits(ruleset, passingJourneys, nameServices, limited => ({
      about: aboutClients(limited),
      clients: holdsVipOf(limited, view) ? undefined : 'nothing yet',
    })),
    ...judgeAdverts(view, ruleset),
    // `isMissing`: an allowlist lacks a rule. If one is reported already, the sync daemon gets no finding of its own.
    ...(blockades.some(({ stop }) => stop.isMissing) ? [] : judgeSyncDaemonPackets(view, ruleset)),
    ...judgeMarks(view, ruleset, passingJourneys, packetFilter),
    ...judgeClosing(view, ruleset, working, packetFilter),
    ...(gap !== undefined && view.options.firewall ? [reportUnreadable(gap, view.options)] : []),
  ]
  if (found.length === 0 && (gap ?? doubt) !== undefined) return [state('OK', describeFirewall(firewall))]
  const details = [describeFirewall(firewall)]
  const passing =
    view.expected?.virtualServers === 0 && view.expected.otherServers === undefined
      ? 'no rule of the firewall stops all adverts'
      : 'the firewall lets clients pass'
  return found.length > 0 ? found : [state('OK', passing, { details })]
}

/**
 * Returns the key under which a blocked packet is reported.
 * One block for each service is enough, but each real server has its own.
 */
function subjectOf(journey: DirectorJourney): string {
  const { service, server } = journey
  if (isHealthCheck(journey)) return `check ${server?.address} ${server?.checked}`
  return `${nameService(service)} ${service.protocol} ${server?.address ?? ''}`
}

function isHealthCheck({ kind }: DirectorJourney): boolean {
  return kind === 'check' || kind === 'reply'
}

/** Makes the finding for the packets that one rule or policy stops. `hint` replaces the usual advice to let them pass. */
function describeBlockade(
  { stop, journeys }: BlockedPackets<DirectorJourney>,
  view: DirectorView,
  hint: Action[] | undefined,
): Finding {
  const checks = journeys.filter(isHealthCheck)
  // keepalived removes a real server whose health checks fail: its clients do not notice it.
  const removed = new Set(checks.map(({ server }) => server?.address))
  const clients = journeys.filter(
    journey =>
      !isHealthCheck(journey) && (journey.server === undefined || !removed.has(journey.server.address)),
  )
  const [shown = journeys[0]] = clients.length === 0 ? checks : clients
  const facts = {
    variant: variantOfStop(stop),
    values: { ...valuesOfStop(stop), packets: shown.kind },
    actions: hint ?? hintToPass(stop, [shown.packet, ...journeys.map(({ packet }) => packet)]),
  }
  const realServers = uniq(journeys.flatMap(({ server }) => server?.address ?? []))
  const servers = listHosts(realServers)
  if (clients.length === 0) {
    const direction = shown.kind === 'check' ? 'to' : 'from'
    const text = say`the firewall drops ${shown.packet.protocol === 'icmpv6' ? 'neighbour discovery' : 'packets'} ${direction} ${servers}${describeRule(stop)}: health checks fail`
    return report('real-server-filtered', text, { ...facts, about: { realServers } })
  }
  const services = nameServices(clients)
  const about = aboutClients(clients)
  const isServing = holdsVipOf(clients, view)
  if (shown.kind === 'error') {
    const forecast = `: clients of ${services} never learn that large packets do not fit into the tunnel`
    const text = say`the firewall drops ICMP errors of ${thisHost}${describeRule(stop)}${placeholder('forecast', forecast)}`
    const impact = isServing ? 'some fail' : 'nothing yet'
    return report(ruleOfStop(stop), text, {
      ...facts,
      about,
      case: 'if only ICMP errors are dropped',
      clients: impact,
    })
  }
  const evidence = view.facts.takeover?.firewall
  // A standby that is also a real server needs such a redirect. Its notify script may remove the rule at a failover.
  if (stop.how === 'redirected' && mayBeSetUp(evidence)) {
    const reason: string = `it redirects clients of ${services}, but ${evidence.by} may remove that rule`
    const unchecked = [{ ...firewallGap('the firewall as MASTER'), reason, actions: [] }]
    const lack: string = `the firewall redirects clients of ${services}`
    return { ...reportAwaited(lack, evidence, { ...facts, about }), unchecked }
  }
  const effect = isServing ? 'get no answer' : 'will get no answer after a failover'
  const text = say`the firewall ${describeStop(stop, shown, services, servers)}${describeRule(stop)}`
  const impact = stopsAll(clients, view) ? 'all fail' : 'some fail'
  return report(ruleOfStop(stop), stop.how === 'redirected' ? text : say`${text}: they ${effect}`, {
    ...facts,
    about,
    case: isServing ? undefined : 'on a standby',
    clients: isServing ? impact : 'nothing yet',
  })
}

function holdsVipOf(journeys: readonly DirectorJourney[], view: DirectorView): boolean {
  return journeys.some(({ service }) => holdsVips(view, service.address))
}

/**
 * True if the stopped packets cut off all real servers of their services. A packet without `server` concerns all of them, except
 * a forwarded one (DR), which stands for the real servers on its interface.
 */
function stopsAll(journeys: readonly DirectorJourney[], { facts }: DirectorView): boolean {
  return [...Map.groupBy(journeys, ({ service }) => service)].every(([{ servers }, own]) =>
    servers.every(balancedServer =>
      own.some(({ kind, server, packet }) =>
        server === undefined
          ? kind !== 'forwarded' || packet.out?.[0] === facts.packetFilter?.links[balancedServer.address]
          : server === balancedServer,
      ),
    ),
  )
}

function aboutClients(journeys: readonly DirectorJourney[]): ProblemSubjects {
  const isForAllServers = journeys.some(({ server }) => server === undefined)
  const realServers = isForAllServers ? [] : journeys.flatMap(({ server }) => server?.address ?? [])
  return joinAbout([...journeys.map(({ service }) => aboutService(service)), { realServers }])
}

function describeStop(
  { how, to }: PacketStop,
  { kind }: DirectorJourney,
  services: string,
  servers: Phrase,
): Phrase {
  const clients = `clients of ${services}`
  if (how === 'redirected') return `sends ${clients} to ${to}, not to IPVS`
  if (how === 'masked') return `replaces the addresses of ${clients}, so real servers answer the director`
  if (kind === 'next') return `drops all but the first packet of ${clients}`
  if (kind === 'forwarded') return `drops what IPVS forwards for ${clients}`
  if (kind === 'answer') return say`drops answers of ${servers} to ${clients}`
  if (kind === 'discovery') return `drops neighbour discovery for ${clients}`
  return `drops packets of clients to ${services}`
}

/** Reports dropped packets of the sync daemon. They do not affect clients until the next failover. */
function judgeSyncDaemonPackets({ expected }: DirectorView, ruleset: Ruleset): Finding[] {
  return findBlockedPackets(ruleset, listSyncDaemonPackets(expected?.syncDaemon), () => '').map(
    ({ stop, journeys }) => {
      const direction = journeys[0].hooks.includes('input') ? 'in' : 'out'
      const forecast = placeholder('forecast', ': clients will lose their connections at a failover')
      const text = say`the firewall drops the ${direction === 'in' ? 'incoming' : 'outgoing'} packets of the sync daemon${describeRule(stop)}${forecast}`
      return report(ruleOfStop(stop), text, {
        variant: 'sync-daemon',
        case: 'if only packets of the sync daemon are dropped',
        clients: 'nothing yet',
        values: { ...valuesOfStop(stop), direction },
        actions: hintToPass(stop, [journeys[0].packet]),
      })
    },
  )
}
