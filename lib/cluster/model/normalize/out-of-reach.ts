/**
 * Replaces failed pings and silent agents by a note "not checked" (a gap) if the monitoring host has no path to the network of
 * the real servers. That is no fault as long as the directors reach the network.
 */

import { familyOf, networkOf } from '@lvs/host/addresses'
import { groupAlike } from '@lvs/host/data'
import { fix } from '@lvs/host/findings'
import { usualPrefix } from '@lvs/host/keepalived-conf'
import { type Gap, worst } from '@lvs/plugin'
import { AddressIndex, groupRequests } from '#load/plan/address-index.ts'
import type { KnownValues } from '#rules/findings.ts'
import { hasTrait } from '#rules/rule-index.ts'
import type { VirtualService } from '#wire/layout.ts'
import type { Report, SentProblem } from '#wire/report.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import { listHosts } from '../hosts.ts'
import type { ClusterParts, ClusterRealServer, Service, Vip } from '../parts.ts'
import { listGateways, observeAnswers } from '../services.ts'
import { indexVips } from '../vips.ts'

const gaps = {
  server: {
    subject: 'ping and agent',
    reason: 'the directors reach this network, but the monitoring host does not',
    actions: [fix('If that is intended, name these hosts under unreachable-hosts in the site file')],
  },
  declared: {
    subject: 'ping and agent',
    reason: 'the site file has them under unreachable-hosts',
    actions: [],
  },
  ping: {
    subject: 'ping',
    reason: 'the monitoring host does not reach this network directly, but the agents answer',
    actions: [],
  },
  vip: {
    subject: 'ping',
    reason: 'this VIP has no service, and the monitoring host does not reach its network',
    actions: [fix('If no client uses this VIP, give it ping: false in the site file')],
  },
} as const satisfies Record<string, Gap>

/** The part of the cluster model that shows from where the monitoring host and the directors get responses. */
interface Reachability extends Pick<ClusterParts, 'directors' | 'realServers' | 'findVip'> {
  readonly services: readonly (VirtualService & Pick<Service, 'answers'>)[]
  readonly index: AddressIndex
}

function observeReach(snapshot: Snapshot): Reachability {
  const index = new AddressIndex(snapshot.layout)
  const findVip: ClusterParts['findVip'] = indexVips(snapshot)
  const requests = groupRequests(snapshot, index)
  const services = snapshot.layout.services.map(service => ({
    ...service,
    answers: observeAnswers(requests.get(service.key)),
  }))
  return { ...listHosts(snapshot, findVip), findVip, services, index }
}

/**
 * Returns the gap for each real server (by name) and VIP (by address) to which the monitoring host has no path.
 * These are the hosts that the site file declares unreachable, those of silent networks, and silent VIPs that no client uses.
 */
function findOutOfReach(snapshot: Snapshot): Map<string, Gap> {
  const silences = new Map(
    snapshot.reports.flatMap(({ host, check, problems }) => {
      const silence = check === 'check_vip_service' ? undefined : problems.find(isSilence)
      return silence === undefined ? [] : [[host, silence] as const]
    }),
  )
  const unreached = new Map<string, Gap>(
    snapshot.layout.realServers.flatMap(({ name, isUnreachable }) =>
      isUnreachable ? [[name, gaps.declared]] : [],
    ),
  )
  if (silences.size === 0) return unreached
  const reach: Reachability = observeReach(snapshot)
  for (const { name, agent } of listUnreached(silences, reach, snapshot))
    unreached.set(name, agent.or(false) ? gaps.ping : gaps.server)
  // A VIP that answers ARP is within reach, although it does not answer ping.
  for (const vip of snapshot.layout.vips.map(reach.findVip))
    if (
      silences.has(vip.address) &&
      silences.get(vip.address)?.values?.answersArp !== true &&
      isInternalVip(vip, reach)
    )
      unreached.set(vip.address, gaps.vip)
  return unreached
}

/**
 * Returns the reports of a snapshot, with a gap for each host that is out of reach.
 * A check that has no path to its host proves nothing.
 */
export function replaceUnreachableReports(snapshot: Snapshot): readonly Report[] {
  const unreached: Map<string, Gap> = findOutOfReach(snapshot)
  if (unreached.size === 0) return snapshot.reports
  const index = new AddressIndex(snapshot.layout)
  const isUnreached = (address: string): boolean => unreached.has(index.nameOf(address))
  const reports = snapshot.reports.flatMap((report): Report | [] => {
    if (report.check === 'check_vip_service') return dropDirectRequests(report, isUnreached)
    const isOfSilence = report.problems.some(isSilence) || report.observed?.agentAnswers === false
    return unreached.has(report.host) && isOfSilence ? [] : report
  })
  const own = { check: 'check_lvs_cluster', target: '', state: 'OK', problems: [], metrics: [] } as const
  return [...reports, ...[...unreached].map(([host, gap]) => ({ ...own, host, unchecked: [gap] }))]
}

/** True if a host check has got no response at all. With `own-network`, the route or firewall of the monitoring host is why. */
function isSilence({ rule }: SentProblem): boolean {
  return rule === 'own-network' || hasTrait(rule, 'silent host')
}

/** Returns the real servers of the networks in which none answers ping, although the directors reach at least one. */
function listUnreached(
  silences: ReadonlyMap<string, SentProblem>,
  reach: Reachability,
  snapshot: Snapshot,
): ClusterRealServer[] {
  // A ping without a result, as on an overloaded host, says nothing about the network.
  const withResult = new Set(
    snapshot.reports.flatMap(({ host, state }) => (state !== 'UNKNOWN' || silences.has(host) ? host : [])),
  )
  const findNetwork = ({ addresses: [address = ''] }: ClusterRealServer) =>
    networkOf(address, usualPrefix[familyOf(address)])
  // In a large cluster, only suspect servers are probed. Without NAT, their silence says nothing about their whole network.
  const withReport = new Set(snapshot.reports.map(({ host }) => host))
  const partlyProbed = new Set(reach.realServers.filter(({ name }) => !withReport.has(name)).map(findNetwork))
  const pinged = reach.realServers.filter(
    server => withResult.has(server.name) && (server.isBehindNat || !partlyProbed.has(findNetwork(server))),
  )
  const reached: ReadonlySet<string> = listReached(reach, snapshot)
  return groupAlike(pinged, findNetwork).flatMap(servers => {
    // With DR and TUN, an agent that answers shows a path. A firewall that only drops ping then stays a WARNING.
    const isHeard = ({ name, agent, isBehindNat }: ClusterRealServer): boolean =>
      !silences.has(name) || (agent.or(false) && !isBehindNat)
    if (servers.some(isHeard)) return []
    // `own-network` means that the monitoring host itself lacks a route, which is usual behind NAT.
    const isAlive = ({ name, agent, isBehindNat }: ClusterRealServer): boolean =>
      reached.has(name) ||
      agent.or(false) ||
      (isBehindNat === true && silences.get(name)?.rule === 'own-network')
    return servers.some(isAlive) ? servers : []
  })
}

/** True if the failures of a health check, such as `silent,no-ping`, show no response at all. */
export function isUnanswered(failure: KnownValues['failure']): boolean {
  return `${failure}`.split(',').every(part => ['silent', 'no-ping', 'no-host'].includes(part))
}

/** Returns the names of the real servers that respond to the directors, even if only with an error. */
function listReached({ directors, services, index }: Reachability, { reports }: Snapshot): Set<string> {
  const tables = directors.flatMap(({ isActive, table }) => (isActive ? table.or([]) : []))
  const working = services.flatMap(({ key, servers, answers }) => {
    const rows = tables.flatMap(table => table.get(key)?.servers ?? [])
    const inUse = new Set(rows.flatMap(([address, , , weight]) => (weight > 0 ? address : [])))
    // A server counts if it is in use, and the service works or the server passes a health check.
    // While the service fails, a health check may lag behind, so it only counts with NAT, where unreachable servers are normal.
    // If no IPVS table is known, each server of a working service counts. `answers.or(X)` gives X without a test result.
    return servers.flatMap(({ address, method, checks = [] }) =>
      (answers.or(false) && (inUse.has(address) || tables.length === 0)) ||
      (inUse.has(address) && checks.length > 0 && (method === 'NAT' || answers.or(true)))
        ? address
        : [],
    )
  })
  const refusing = reports
    .flatMap(({ check, problems }) => (check === 'check_ipvs_drift' ? problems : []))
    .flatMap(({ about, values: { failure } = {} }) =>
      failure === undefined || isUnanswered(failure) ? [] : (about?.realServers ?? []),
    )
  return new Set([...working, ...refusing].map(address => index.nameOf(address)))
}

/**
 * True for a VIP without a service that is the gateway of real servers, or that moves together with a VIP which responds on
 * another interface. In the second case, no VIP on its own interface may respond: that would prove a path to its network.
 */
function isInternalVip({ address, holders }: Vip, reach: Reachability): boolean {
  const { services, directors, findVip } = reach
  const vipOwner = directors.find(({ name }) => name === holders[0])
  if (services.some(({ vip }) => vip === address)) return false
  // judgeGateways() reports a gateway that no director has.
  if ([...listGateways(reach).values()].some(each => each.includes(address))) return true
  if (vipOwner === undefined) return false
  const configuredVips = vipOwner.model.instances.flatMap(instance => {
    const group = vipOwner.model.syncGroups.find(({ members }) =>
      members.some(({ value }) => value === instance.name),
    )
    return instance.vips.map(({ address: vip, device = instance.interface }) => ({
      vip,
      device,
      group: group ?? instance,
    }))
  })
  const own = configuredVips.find(({ vip }) => vip === address)
  const answering = configuredVips.filter(
    ({ vip }) =>
      findVip(vip).answersPing.or(false) ||
      services.some(service => service.vip === vip && service.answers.or(false)),
  )
  return (
    answering.some(({ group }) => group === own?.group) &&
    answering.every(({ device }) => device !== own?.device)
  )
}

/** Removes the direct test requests that got no connection to a real server that is out of reach. They prove nothing. */
function dropDirectRequests(report: Report, isUnreached: (address: string) => boolean): Report {
  const problems = report.problems.flatMap((problem): SentProblem | [] => {
    const { rule, about: { realServers = [], ...about } = {}, values = {} } = problem
    // Keep each problem that names no real server, or one within reach.
    if (realServers.length === 0 || !realServers.every(isUnreached)) return problem
    // The failure through the VIP remains, but no longer blames these servers.
    if (rule === 'vip-failed') return { ...problem, variant: undefined, about }
    // `no reply`: nothing has come back, not even a refusal.
    const isUnheard: boolean = values.isConnected !== true && hasTrait(values.reason, 'no reply')
    return problem.state === 'UNKNOWN' || (rule === 'realserver-failed' && isUnheard) ? [] : problem
  })
  const requests = report.observed?.requests?.map(request => ({
    ...request,
    servers: request.servers.filter(({ address, answers }) => answers || !isUnreached(address)),
  }))
  const state = worst(['OK', ...problems.map(problem => problem.state)])
  return { ...report, problems, state, observed: { ...report.observed, requests } }
}
