/**
 * Tracks each data source (such as a log or a statistics socket) from run to run, so that a lost source differs from one
 * that the cluster has never had.
 */

import { maxRunIntervalSeconds, type TrafficSource } from '@lvs/balancers/traffic'
import { namesOf, orderBy } from '@lvs/host/data'
import { shorten } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { isCurrent } from '#wire/occurrence-times.ts'
import type { Occurrence } from '#wire/occurrences.ts'
import type { HostSource } from '../evidence/evidence.ts'
import type { Facts } from '../facts.ts'
import type { Fault } from '../fault.ts'
import { isBrief, type Problem } from '../problem.ts'
import { findOutliers } from '../traffic.ts'

/** The number of failed runs after which a source counts as lost. A reload or a log rotation only disturbs one run. */
export const minMisses: number = 3

/** A source that worked in an earlier run, but not in this one. */
export interface FailingSource {
  readonly source: HostSource
  /** The saved occurrence of the source. Its `misses` include this run. */
  readonly occurrence: Occurrence
  /** True if a downtime explains the failure, or another rule reports it. */
  readonly isExcused: boolean
}

/**
 * Returns the sources that worked earlier and fail in this run. Each `observer` (a monitoring service or a person) has its own
 * records, because a person may have more permissions. A person also sees the sources that a service has lost.
 */
export function listFailingSources(facts: Facts): FailingSource[] {
  const { snapshot, evidence, findings, planned } = facts
  const { occurrences, observer, ended } = snapshot
  const reported = new Map(evidence.sources.map(source => [identifySource(source), source]))
  // The hosts whose agent has reported on its logs and statistics. `hasOwnAlarm` marks the other sources, such as the agent.
  const reporting = new Set(evidence.sources.flatMap(source => (source.hasOwnAlarm ? [] : source.host)))
  // `door-failed` reports the failure of the privileged helper, which explains the lost sources of its host.
  const withoutHelper: string[] = findings.flatMap(({ rule, host }) => (rule === 'door-failed' ? host : []))
  // The `after` of a source is the first run in which it has failed.
  const isBorrowed = (each: Occurrence): boolean =>
    !isService(observer) && isService(each.observer) && each.after !== undefined
  return (occurrences?.list ?? []).flatMap(earlier => {
    const { kind, host = '', misses = 0, after = ended, alarms } = earlier
    const isOwn: boolean = earlier.observer === observer
    if (kind !== 'source' || !(isOwn || isBorrowed(earlier))) return []
    // A source that this run does not report is not lost, unless one of these two functions finds a reason.
    const source =
      reported.get(identify(earlier)) ??
      findSuccessor(earlier, facts) ??
      (reporting.has(host) ? assumeStillLost(earlier) : undefined)
    // A partly readable source only counts as failing if an alarm was based on it. `alarms` has the services of that alarm.
    if (source === undefined || (source.isReadable && !(source.isPartial && alarms))) return []
    const isExcused: boolean =
      source.hasOwnAlarm === true || planned.includes(host) || withoutHelper.includes(host)
    const { needsRequests } = source
    return {
      source,
      isExcused,
      occurrence: { ...earlier, after, needsRequests, misses: misses + Number(isOwn && !isExcused) },
    }
  })
}

function isService(observer: string | undefined): boolean {
  return observer?.startsWith('service ') === true
}

/**
 * Returns the unreadable source that replaces an access log which has left the configuration.
 * Such a log is only lost if requests have had no readable log since then.
 */
function findSuccessor(
  { host, subject: name, last, after }: Occurrence,
  { snapshot, evidence }: Facts,
): HostSource | undefined {
  const isRecent: boolean = after !== undefined || snapshot.ended - last < maxRunIntervalSeconds * 1000
  if (!isRecent || !name.startsWith('the access log ')) return undefined
  // `hidesRequests`: the problem of this source may hide failed requests. `isPartial`: it lacks some websites.
  const blind = evidence.sources.find(
    source => source.host === host && source.hidesRequests && (source.isPartial || !source.isReadable),
  )
  return blind && { ...blind, name, isReadable: false }
}

/** Keeps a log lost whose failure only shows while requests arrive. A night without visitors must not end the alarm about it. */
function assumeStillLost({
  host = '',
  subject,
  needsRequests,
  misses = 0,
}: Occurrence): HostSource | undefined {
  if (!needsRequests || misses < minMisses) return undefined
  return { host, name: subject, isReadable: false, needsRequests, reason: 'it still shows no request' }
}

/**
 * Returns the occurrences of all sources after this run. Those of other observers stay as they are.
 * A failing source keeps its record with more `misses`. A readable one gets a fresh record with the alarms that are based on it.
 */
export function continueSources(facts: Facts, faults: readonly Fault[]): Occurrence[] {
  const { occurrences, observer, ended: now } = facts.snapshot
  const hosts = new Set(namesOf([...facts.directors, ...facts.realServers]))
  const earlier: Occurrence[] = (occurrences?.list ?? []).filter(({ kind }) => kind === 'source')
  const { mine = [], others = [] } = Object.groupBy(earlier, each =>
    each.observer === observer ? 'mine' : 'others',
  )
  // A clock that is set back must not make a source unknown.
  const isKept = (each: Occurrence): boolean => isCurrent(each, Math.max(now, each.last))
  const updated = new Map(
    mine.filter(each => hosts.has(each.host ?? '') && isKept(each)).map(each => [identify(each), each]),
  )
  for (const { occurrence } of listFailingSources(facts))
    if (occurrence.observer === observer) updated.set(identify(occurrence), occurrence)
  const impacts: Problem[] = uniq(
    faults.flatMap(fault => (fault.isPlanned ? [] : fault.impacts.map(({ problem }) => problem))),
  )
  for (const source of facts.evidence.sources.filter(source => source.isReadable && !source.isPartial)) {
    const key: string = identifySource(source)
    const services = new Set(
      impacts
        .filter(impact => !isBrief(impact) && restsOn(impact, source))
        .flatMap(impact => [...(impact.services ?? [])]),
    )
    const alarms: string[] | undefined =
      services.size === 0 ? undefined : [...services].slice(0, maxAlarms).map(service => service.key)
    const { first = now } = updated.get(key) ?? {}
    // A rule reports the loss of such a source, such as an agent. It only needs a record while an alarm is based on it.
    if (source.hasOwnAlarm && alarms === undefined) updated.delete(key)
    else
      updated.set(key, {
        kind: 'source',
        subject: toSubject(source),
        host: source.host,
        observer,
        first,
        last: now,
        alarms,
      })
  }
  // The records of monitoring services come first, because the caller cuts a list that is too long.
  return [
    ...updated.values(),
    ...others.filter(other => isKept(other) || (isService(other.observer) && other.after !== undefined)),
  ].toSorted(orderBy(({ observer }) => !isService(observer)))
}

/** The most services that are saved with one source. */
const maxAlarms: number = 20

/** True if the check needs this source to see this problem. Test requests need no source. */
function restsOn({ host, traffic }: Problem, source: HostSource): boolean {
  const shown: readonly TrafficSource[] | undefined = listShown(source)
  if (traffic === undefined) return host === source.host && !isOnlyForTraffic(source)
  if (shown?.includes(traffic.source) === false) return false
  const { tree, part, pool } = traffic
  // Behind IPVS, only the real servers have logs and counters.
  if (tree.balancer.proxy || (traffic.source !== 'log' && traffic.source !== 'counters'))
    return tree.director === source.host
  const servers = findOutliers(traffic) ?? part?.servers ?? pool?.servers ?? []
  return servers.some(server => server.host === source.host)
}

/** Returns the kinds of traffic that a source shows, by its name. Undefined for one that all kinds need, such as the agent. */
function listShown({ name }: HostSource): readonly TrafficSource[] | undefined {
  if (/^the (?:access )?log /.test(name)) return ['log']
  if (name.startsWith('the statistics ')) return ['counters']
  return name.startsWith('the connections ') ? ['connections', 'lifetimes', 'handshakes'] : undefined
}

/** True if a source shows nothing but traffic. The statistics of a proxy also show the states of its servers. */
export function isOnlyForTraffic(source: HostSource): boolean {
  return listShown(source)?.includes('counters') === false
}

function toSubject({ name }: HostSource): string {
  return shorten(name, 300)
}

function identifySource(source: HostSource): string {
  return identify({ host: source.host, subject: toSubject(source) })
}

function identify({ host, subject }: Pick<Occurrence, 'host' | 'subject'>): string {
  return `${host} ${subject}`
}
