/** Lists the data sources of each host, and finds the services whose clients a failed source hides. */

import { listServing, type SourceReport } from '@lvs/balancers/pools'
import { namesOf } from '@lvs/host/data'
import { listAllHosts } from '#wire/all-hosts.ts'
import type { HostView } from '#wire/answer.ts'
import type { Report } from '#wire/report.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import type { ClusterParts, Service } from '../parts.ts'
import type { HostSource } from './evidence.ts'

/** The name under which the agent of a host is listed among its sources. */
const agentName: string = 'the agent'

/** The maximum number of failed sources of one service. It needs no more entries to show that its sources fail. */
const maxFailures: number = 10

/**
 * Lists the permanent data sources of all hosts, each with whether it is readable.
 * A host has its agent (if it was queried), its IPVS table, its checks (unless one is `not-checked`), and its logs.
 */
export function listHostSources(snapshot: Snapshot, parts: ClusterParts): HostSource[] {
  const views = new Map(snapshot.views.map(view => [view.host, view]))
  const reportsOf = Map.groupBy(snapshot.reports, ({ host }) => host)
  const hosts = new Map(listAllHosts(parts).map(server => [server.name, server]))
  return [...hosts].flatMap(([host, { agent }]) => {
    const view: HostView | undefined = views.get(host)
    const reports: readonly Report[] = reportsOf.get(host) ?? []
    const ofTable: Report[] = reports.filter(({ check }) => check === 'check_ipvs_drift')
    const unfinished: Report[] = reports.filter(({ problems }) =>
      problems.some(({ rule }) => rule === 'not-checked'),
    )
    const sent: SourceReport[] = [view, ...(view?.programs ?? [])].flatMap(each => each?.sources ?? [])
    return [
      ...(agent.or(undefined) === undefined ? [] : [readChecks(agentName, agent.or(false), reports)]),
      ...(view && ofTable.length > 0
        ? [readChecks('the IPVS table', view.table !== undefined, ofTable)]
        : []),
      ...(view ? [readChecks('a check', unfinished.length === 0, unfinished)] : []),
      ...sent,
    ].map(report => ({ host, ...report }))
  })
}

/** Returns a function that finds the sources that would show the clients of a service, but fail. */
export function indexFailures(
  sources: readonly HostSource[],
  { directors, findVip }: ClusterParts,
): (service: Service) => HostSource[] {
  const failed = sources.filter(
    source => source.hidesRequests || (source.name === agentName && !source.isReadable),
  )
  const byHost = Map.groupBy(failed, ({ host }) => host)
  return ({ vip, pools }) => {
    if (failed.length === 0) return []
    const { holders } = findVip(vip)
    const hosts = new Set([
      ...(holders.length > 0 ? holders : namesOf(directors)),
      // The logs of the servers only count with IPVS, whose pools have no name.
      ...pools.flatMap(pool => (pool.name === '' ? namesOf(listServing(pool)) : [])),
    ])
    return [...hosts].flatMap(host => byHost.get(host) ?? []).slice(0, maxFailures)
  }
}

/** Describes a source that consists of checks. `hasOwnAlarm`: a rule reports its failure, so its loss needs no second alarm. */
function readChecks(name: string, isReadable: boolean, reports: readonly Report[]): Omit<HostSource, 'host'> {
  if (isReadable) return { name, isReadable, hasOwnAlarm: true }
  const problems = reports.flatMap(report => report.problems)
  const { text = 'it has no result', actions } =
    problems.find(({ state }) => state === 'UNKNOWN') ?? problems[0] ?? {}
  return { name, isReadable, hasOwnAlarm: true, reason: text, actions }
}
