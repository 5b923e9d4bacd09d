/** Lists the lasting sources of all hosts. */

import { listServing, type SourceReport } from '@lvs/checks/balancers'
import { namesOf } from '#core/lists.ts'
import type { Report, View } from '#wire/answer.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import type { Parts, Service } from '../parts.ts'
import type { HostSource } from './evidence.ts'

const agentName: string = 'the agent'
/** One service needs no more entries to show that its sources fail. */
const maxFailures: number = 10

export function listHostSources(snapshot: Snapshot, { directors, realServers }: Parts): HostSource[] {
  const views = new Map(snapshot.views.map(each => [each.host, each]))
  const reportsOf = Map.groupBy(snapshot.reports, ({ host }) => host)
  const hosts = new Map([...directors, ...realServers].map(each => [each.name, each]))
  return [...hosts].flatMap(([host, { agent }]) => {
    const view: View | undefined = views.get(host)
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
    ].map(each => ({ host, ...each }))
  })
}

/** Returns the search for the sources that would show the clients of a service, but fail. */
export function indexFailures(
  sources: readonly HostSource[],
  { directors, findVip }: Parts,
): (service: Service) => HostSource[] {
  const failed = sources.filter(each => each.hidesRequests || (each.name === agentName && !each.isReadable))
  const byHost = Map.groupBy(failed, ({ host }) => host)
  return ({ vip, pools }) => {
    if (failed.length === 0) return []
    const { holders } = findVip(vip)
    const hosts = new Set([
      ...(holders.length > 0 ? holders : namesOf(directors)),
      // Only with IPVS, the logs of the servers count.
      ...pools.flatMap(pool => (pool.name === '' ? namesOf(listServing(pool)) : [])),
    ])
    return [...hosts].flatMap(host => byHost.get(host) ?? []).slice(0, maxFailures)
  }
}

function readChecks(name: string, isReadable: boolean, reports: readonly Report[]): Omit<HostSource, 'host'> {
  if (isReadable) return { name, isReadable, hasOwnAlarm: true }
  const problems = reports.flatMap(each => each.problems)
  const { text = 'it has no result', actions } =
    problems.find(({ state }) => state === 'UNKNOWN') ?? problems[0] ?? {}
  return { name, isReadable, hasOwnAlarm: true, reason: text, actions }
}
