/** Updates the saved occurrences (when each problem, outage or alarm was first and last seen) with the results of this run. */

import { showsStatus } from '@lvs/balancers/traffic'
import { groupAlike, uniqueBy } from '@lvs/host/data'
import { shorten } from '@lvs/plugin/text'
import { mayBeTestRequests } from '#rules/traffic-thresholds.ts'
import { clusterLimits } from '#wire/limits.ts'
import { identifyOccurrence, identifyReplica, isCurrent, isWaitingReplica } from '#wire/occurrence-times.ts'
import type { Occurrence, OccurrenceData, TrafficAlarm } from '#wire/occurrences.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import { listUnseenServices } from '../evaluate/lost-sources.ts'
import type { TrafficFinding } from '../evaluate/traffic/subject.ts'
import type { Facts } from '../facts.ts'
import type { Fault } from '../fault.ts'
import { isBrief, type Problem } from '../problem.ts'
import { listActiveTrees } from '../traffic.ts'
import { findFamily, gracePeriods, identifyPage, identifyProblem, listIncidents } from './incidents.ts'
import { isOutageOf, listEarlierOccurrences, listPresentOutages } from './outages.ts'
import { continueSilences } from './silences.ts'
import { continueSources } from './sources.ts'

interface CurrentRun extends Facts {
  readonly problems: readonly Problem[]
  readonly evaluated: readonly Problem[]
  readonly faults: readonly Fault[]
  readonly grace: number
}

/**
 * Returns the occurrences after this run. Each has the times of the run `before` it, of its `first` and `last` run, and, once it
 * has ended, of the run `after` it. With `hasThisRun`, the snapshot contains the updated list already.
 * Saved ones that this run has seen continue, the others end, and the rest begins. Alarms and sources have their own rules.
 */
export function continueOccurrences(snapshot: Snapshot, cluster: CurrentRun): Occurrence[] {
  const { occurrences, began, ended: now } = snapshot
  if (occurrences === undefined || occurrences.hasThisRun) return [...(occurrences?.list ?? [])]
  const { run, list } = occurrences
  const unmatched = new Map(listSeen(snapshot, cluster).map(data => [identifyOccurrence(data), data]))
  const isKept = (each: Occurrence): boolean => isCurrent(each, now, gracePeriods * cluster.grace * 1000)
  const continued: Occurrence[] = list
    .filter(each => each.kind !== 'source' && each.kind !== 'alarm' && isKept(each))
    .map(each => {
      // A run that has not queried the replicas does not end their occurrences.
      const isUnknown: boolean = each.kind === 'replica' && snapshot.replicas === undefined
      if (each.after !== undefined || isUnknown) return each
      // A match leaves `unmatched`, so only the new occurrences remain there.
      return unmatched.delete(identifyOccurrence(each)) ? { ...each, last: now } : { ...each, after: now }
    })
  // A fault may show in another way from run to run.
  // So a new problem inherits the start of one that has just ended, if both affect clients or have the same rule (their family).
  // `active` are the directors that had a VIP in the run before the problem.
  const justEnded = new Map(
    continued
      .filter(each => each.kind === 'problem' && each.after === now)
      .map(each => [findFamily(each), each]),
  )
  const begun = [...unmatched.values()].map((data): Occurrence => {
    if (data.kind !== 'problem') return { ...data, before: run?.ended ?? began, first: now, last: now }
    const { before, active, first } = justEnded.get(findFamily(data)) ?? {
      before: run?.ended,
      active: run?.active,
      first: now,
    }
    return { ...data, before, active, first, last: now }
  })
  const all: Occurrence[] = [
    ...withoutRepeats([...continued.filter(isKept), ...begun, ...continueAlarms(cluster, cluster.evaluated)]),
    ...continueSilences(cluster, cluster.faults),
    ...continueSources(cluster, cluster.faults),
  ]
  // Keep the oldest ones, because a problem that began again in each run would never trigger a notification.
  return groupAlike(all, ({ kind }) => kind).flatMap(same => same.slice(0, clusterLimits.occurrences))
}

/**
 * Keeps only the newest of equal outages, downtimes and alarms that have ended.
 * These kinds stay for days, but only their last end counts.
 */
function withoutRepeats(all: readonly Occurrence[]): Occurrence[] {
  const isRepair = ({ kind, after }: Occurrence): boolean =>
    after !== undefined && (kind === 'outage' || kind === 'planned' || kind === 'alarm')
  const repairs: Occurrence[] = all.filter(isRepair).sort((one, other) => one.last - other.last)
  const newest = uniqueBy(repairs, repair => `${identifyOccurrence(repair)} ${repair.alarm?.services}`)
  return [...all.filter(each => !isRepair(each)), ...newest]
}

/**
 * Lists what this run has seen. A director in maintenance is a `downtime`, and any other name in maintenance is `planned`.
 * An `unused page` fails for the test request although real clients are served (`isDoubted`).
 */
function listSeen(snapshot: Snapshot, { problems, planned, findDirector }: CurrentRun): OccurrenceData[] {
  const replicas = (snapshot.replicas ?? []).filter(isWaitingReplica)
  return [
    ...planned.filter(findDirector).map((subject): OccurrenceData => ({ kind: 'downtime', subject })),
    ...(snapshot.planned ?? [])
      .filter(each => !findDirector(each))
      .map((subject): OccurrenceData => ({ kind: 'planned', subject })),
    ...problems.flatMap(listIncidents),
    ...problems.map((problem): OccurrenceData => ({ kind: 'problem', subject: identifyProblem(problem) })),
    ...problems
      .filter(({ isDoubted, place }) => isDoubted && place === 'service')
      .map((problem): OccurrenceData => ({ kind: 'unused page', subject: identifyPage(problem) })),
    ...listPresentOutages(snapshot),
    ...replicas.map((replica): OccurrenceData => ({ kind: 'replica', subject: identifyReplica(replica) })),
  ].map(data => ({ ...data, subject: shorten(data.subject, 300) }))
}

/**
 * Returns the open and the ended alarms about real clients after this run.
 * The monitoring host keeps them, because they must outlast a failover and a silent log.
 * An outage with `isOfPage` is only a failing test request to one page. A finding with an `occurrence` has an open alarm already.
 */
function continueAlarms(facts: Facts, evaluated: readonly Problem[]): Occurrence[] {
  const { snapshot } = facts
  const { ended: now } = snapshot
  const outages: OccurrenceData[] = listPresentOutages(snapshot)
  const down = new Set(outages.flatMap(({ subject, isOfPage }) => (isOfPage ? [] : subject)))
  const findings: TrafficFinding[] = evaluated.flatMap(
    problem => (problem.place === 'service' && !isBrief(problem) && problem.traffic) || [],
  )
  // Failures that an outage explains open no alarm of their own, because test requests show the end of that outage.
  const isOfOutage = ({ services, pool, impact }: TrafficFinding): boolean =>
    outages.some(
      outage => isOutageOf(outage, services, pool) && (!outage.isOfPage || mayBeTestRequests(impact)),
    )
  const open = findings
    .filter(finding => finding.occurrence !== undefined || (canProveRepair(finding) && !isOfOutage(finding)))
    .map(
      (finding): Occurrence => ({
        kind: 'alarm',
        subject: finding.id,
        first: finding.occurrence?.first ?? now,
        last: now,
        alarm: finding.held ?? toAlarm(finding, now),
      }),
    )
  const continued = new Set(findings.map(({ occurrence }) => occurrence))
  const withoutFinding: Occurrence[] = listEarlierOccurrences(snapshot, 'alarm').filter(
    occurrence => !continued.has(occurrence) && occurrence.silence === undefined,
  )
  const activeServices = new Set(
    listActiveTrees(facts).flatMap(({ pools, websites }) =>
      [...pools, ...websites].flatMap(each => each.services),
    ),
  )
  const unjudgeable = new Set([...down, ...listUnseenServices(facts)])
  // An alarm without a finding only ends if this run could judge one of its services.
  const isJudged = ({ alarm }: Occurrence): boolean =>
    alarm?.services.some(key => activeServices.has(key) && !unjudgeable.has(key)) === true
  return [
    ...open,
    ...withoutFinding.map(other =>
      other.after === undefined && isJudged(other) ? { ...other, after: now } : other,
    ),
  ]
}

/**
 * True if the source of a finding can later prove a recovery, which needs a history (`hasPast`).
 * A source without HTTP statuses also needs more failures than the test requests could cause.
 */
function canProveRepair(finding: TrafficFinding): boolean {
  return finding.hasPast && (showsStatus(finding) || !mayBeTestRequests(finding.impact))
}

function toAlarm(finding: TrafficFinding, now: number): TrafficAlarm {
  const { kind, source, minMs, slowShare, isCritical, services, outliers } = finding
  const { lasted, lastSeen, proof, ...shown } = finding.impact
  return {
    kind,
    source,
    minMs,
    slowShare,
    isCritical,
    lasted,
    shown,
    proof,
    lastImpact: Math.round(now - 1000 * lastSeen),
    services: services.slice(0, clusterLimits.partsOfAlarm),
    outliers: outliers
      .slice(0, clusterLimits.partsOfAlarm)
      .map(({ server, seen }) => ({ name: server.name, proof: seen.proof })),
  }
}
