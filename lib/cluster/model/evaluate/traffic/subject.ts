/** Judges the traffic of one pool, website or program since its last repair. */

import type { Pool } from '@lvs/balancers/pools'
import {
  judgePool,
  judgeWhole,
  type Traffic,
  type TrafficLimits,
  type TrafficQuestion,
  type TrafficVerdict,
} from '@lvs/balancers/traffic'
import { presentSeconds } from '@lvs/host/network'
import { shorten } from '@lvs/plugin/text'
import { mayBeTestRequests, minSecondsForNotification } from '#rules/traffic-thresholds.ts'
import { measureSince } from '#wire/occurrence-times.ts'
import type { Occurrence } from '#wire/occurrences.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import { isOutageOf, listEarlierOccurrences } from '../../occurrences/outages.ts'
import type { DirectorTree } from '../../parts.ts'
import { findTrafficThresholds } from '../../traffic.ts'
import { type AlarmVerdict, continueAlarm } from './open-alarm.ts'

/** Failed or slow requests of the clients of a pool, of a website, or of a whole program. */
export interface TrafficFinding extends AlarmVerdict {
  /** The subject and the kind of impact. It is the same in each run, and on each director. */
  readonly id: string
  /** The occurrence of its open alarm. */
  readonly occurrence: Occurrence | undefined
  /** True if its source keeps a long-term history, which can prove a repair later. */
  readonly hasPast: boolean
  readonly tree: DirectorTree
  readonly pool: Pool | undefined
  /** The websites, as people call them. */
  readonly websites: readonly string[]
  /** The keys of the services, as formatService() writes them. */
  readonly services: readonly string[]
}

export interface TrafficSubject
  extends Pick<TrafficFinding, 'kind' | 'tree' | 'pool' | 'websites' | 'services'> {
  /** Identifies the subject in the saved alarm: `pool NAME`, `website NAME` or `program`. */
  readonly label: string
  /** The names that the site file and a downtime may use for it. */
  readonly names: readonly string[]
  /** The traffic of a website or a program. A pool has its own. */
  readonly traffic?: readonly Traffic[] | undefined
}

/** What earlier runs have saved. An occurrence is something that consecutive runs have seen. It has `after` once it has ended. */
export interface EarlierRuns {
  readonly snapshot: Snapshot
  readonly alarms: readonly Occurrence[]
  readonly outages: readonly Occurrence[]
  readonly downtimes: readonly Occurrence[]
  /** The services whose alarm has lost its source. Another rule reports that. */
  readonly unseen: ReadonlySet<string>
}

export function readEarlierRuns(snapshot: Snapshot, unseen: ReadonlySet<string>): EarlierRuns {
  return {
    snapshot,
    unseen,
    alarms: listEarlierOccurrences(snapshot, 'alarm'),
    outages: listEarlierOccurrences(snapshot, 'outage'),
    downtimes: listEarlierOccurrences(snapshot, 'planned'),
  }
}

/** True if the subject has a downtime, or the site file has turned off its traffic thresholds. */
export function isTrafficIgnored(
  names: readonly string[],
  services: readonly string[],
  snapshot: Snapshot,
): boolean {
  const isPlanned: boolean = names.some(name => snapshot.planned?.includes(name))
  return isPlanned || findTrafficThresholds(snapshot.trafficSettings, names, services) === undefined
}

function identify({ kind, tree, label }: TrafficSubject): string {
  return shorten(`${kind} ${tree.balancer.name} ${label}`, 300)
}

/** True if an alarm is about the same kind of impact on one of the same services. */
export function sharesClients({ alarm }: Occurrence, { kind, services }: TrafficSubject): boolean {
  return alarm?.kind === kind && alarm.services.some(key => services.includes(key))
}

export function findOpenAlarm(subject: TrafficSubject, { alarms }: EarlierRuns): Occurrence | undefined {
  return alarms.find(
    alarm =>
      alarm.after === undefined && sharesClients(alarm, subject) && alarm.subject === identify(subject),
  )
}

/**
 * Returns the finding of a subject, from this run or from its open alarm. Undefined if it is healthy, ignored, or has no data.
 * It judges the requests since the last repair (`fresh`), and then combines that verdict with the open alarm.
 */
export function judgeSubject(subject: TrafficSubject, runs: EarlierRuns): TrafficFinding | undefined {
  const { kind, tree, pool, websites, services, names, traffic = [] } = subject
  const { snapshot } = runs
  const occurrence: Occurrence | undefined = findOpenAlarm(subject, runs)
  const sources: readonly Traffic[] = pool
    ? [pool, ...pool.servers].flatMap(each => each.traffic ?? [])
    : traffic
  if (sources.length === 0 && occurrence === undefined) return undefined
  const limits: TrafficLimits | undefined = findTrafficThresholds(snapshot.trafficSettings, names, services)
  if (limits === undefined || isTrafficIgnored(names, services, snapshot)) return undefined
  const judgeSince = (repairs: readonly number[]): TrafficVerdict | undefined => {
    const question: TrafficQuestion = {
      kind,
      limits,
      // The seconds since the latest repair. Infinity, and so no limit, if there is none.
      since: Math.min(...repairs.map(repair => measureSince(repair, snapshot))),
    }
    return pool ? judgePool(pool, question) : judgeWhole(traffic, question)
  }
  const { repairs, failedPages } = listRepairs(subject, runs)
  const sinceRepairs: TrafficVerdict | undefined = judgeSince(repairs)
  // A failing test page is no outage. It only explains the earlier failures if test requests may have caused them all.
  const fresh =
    sinceRepairs && failedPages.length > 0 && mayBeTestRequests(sinceRepairs.impact)
      ? judgeSince([...repairs, ...failedPages])
      : sinceRepairs
  const verdict = continueAlarm(occurrence?.alarm, fresh, { pool, traffic, limits }, snapshot.ended)
  // A `held` verdict only repeats the open alarm. If its source is lost, the rule `source-lost` takes over.
  if (verdict === undefined || (verdict.held && services.some(key => runs.unseen.has(key)))) return undefined
  // A burst that was too short for a notification needs no proof of its end. It is over after about a minute.
  if (verdict.impact.lasted < minSecondsForNotification && verdict.impact.lastSeen >= presentSeconds)
    return undefined
  const hasPast: boolean = sources.some(
    traffic => traffic.source === verdict.source && traffic.past !== undefined,
  )
  return { ...verdict, tree, pool, websites, services, id: identify(subject), occurrence, hasPast }
}

/**
 * Returns the times up to which the requests are explained: by an outage, a downtime, or an alarm that has ended.
 * `failedPages` has the times at which only the test request to one page has failed.
 */
function listRepairs(
  subject: TrafficSubject,
  runs: EarlierRuns,
): { readonly repairs: number[]; readonly failedPages: number[] } {
  const { pool, services, names } = subject
  const { ofPages = [], ofAll = [] } = Object.groupBy(
    runs.outages.filter(outage => isOutageOf(outage, services, pool)),
    ({ isOfPage }) => (isOfPage ? 'ofPages' : 'ofAll'),
  )
  // A program has no `names`. Its sum contains all websites and pools, so each downtime that is over counts for it.
  const downtimes = runs.downtimes.filter(
    downtime =>
      names.includes(downtime.subject) ||
      (names.length === 0 && !runs.snapshot.planned?.includes(downtime.subject)),
  )
  // For a pool, only its own alarm counts. For a website or a program, each alarm about one of its services does.
  const alarms = runs.alarms.filter(
    alarm => sharesClients(alarm, subject) && (pool === undefined || alarm.subject === identify(subject)),
  )
  return {
    repairs: [
      ...[...ofAll, ...downtimes].map(({ last }) => last),
      ...alarms.flatMap(({ after }) => after ?? []),
    ],
    failedPages: ofPages.map(({ last }) => last),
  }
}
