/** Derives the incidents, the configuration changes and the gaps from the history of a cluster. */

import { aboutAll } from '@lvs/host/findings'
import { type State, severity } from '@lvs/plugin'
import { belongsToEarlierIncident } from '#diagnose/earlier-incident.ts'
import { makeCluster } from '#model/cluster.ts'
import type { Fault } from '#model/fault.ts'
import { aboutOf, hostsOf, type Problem, problemsOf } from '#model/problem.ts'
import { summarizeCluster } from '#report/summary.ts'
import { hasTrait } from '#rules/rule-index.ts'
import { findGap, type HistoryGapReason, type HistoryPeriod, isOnSchedule } from '#wire/history.ts'
import { readSnapshot, type SnapshotHistory } from './find.ts'

/** A fault or a downtime, as one snapshot shows it. */
export interface Occurrence {
  /** Identifies it for as long as it lasts. */
  readonly key: string
  readonly state: State
  readonly isPlanned: boolean
  /** Absent for a downtime, and for a damaged snapshot. */
  readonly rule?: string
  readonly sentence: string
}

/**
 * A fault or a downtime from its start to its end. Its state and its sentence are those of its worst snapshot.
 * Times are milliseconds since the epoch.
 */
export interface Incident extends Occurrence {
  readonly worstSnapshot: number
  /** The time of its first snapshot. */
  readonly start: number
  /** True if no snapshot shows the time before its start. */
  readonly mayBeOlder: boolean
  readonly lastSeen: number
  /**
   * How it has ended. `replaced`: another fault or a planned one has begun at its end, and may hide it.
   * `unknown`: snapshots are missing.
   */
  readonly outcome: 'ended' | 'replaced' | 'lasts' | 'unknown'
  /** The time of the first snapshot without it. */
  readonly end?: number
}

/** A time without snapshots. */
export interface HistoryBlank {
  readonly gap: HistoryGapReason
  readonly start: number
  /** Absent if it lasts. */
  readonly end?: number
}

/**
 * Follows each fault through the periods of a history. Returns the incidents and the gaps, in the order of their starts.
 * A period is a series of snapshots with the same verdict. Each fault in it continues the open incident with its key, or begins
 * one. An open incident that the period lacks has ended. No incident continues across a gap: its outcome stays `unknown`.
 */
export async function listEvents(
  history: SnapshotHistory,
  now: number,
): Promise<(Incident | HistoryBlank)[]> {
  const events: (Incident | HistoryBlank)[] = []
  /** The incidents of the last period, each with its index in `events`. */
  let open = new Map<string, { readonly at: number; readonly incident: Incident }>()
  // Sets the outcome of the open incidents, except for those in `stays`.
  const close = (change: Partial<Incident>, stays?: ReadonlyMap<string, unknown>) => {
    for (const [key, { at, incident }] of open) if (!stays?.has(key)) events[at] = { ...incident, ...change }
  }
  let previous: HistoryPeriod | undefined
  for (const period of history.periods) {
    const gap = previous && findGap(previous, period)
    if (previous && gap) events.push({ gap, start: previous.end, end: period.start })
    const continued = gap ? new Map<string, never>() : open
    const occurrences = await listOccurrences(history, period)
    const stillOpen: typeof open = new Map()
    for (const occurrence of occurrences) {
      if (stillOpen.has(occurrence.key)) continue
      const current = { ...occurrence, worstSnapshot: period.start }
      const mayBeOlder = previous === undefined || gap !== undefined
      const { at = events.length, incident: earlier = { ...current, start: period.start, mayBeOlder } } =
        continued.get(occurrence.key) ?? {}
      // severity() is lower for a worse state.
      const isWorse = severity(current.state) < severity(earlier.state)
      const incident: Incident = {
        ...earlier,
        ...(isWorse && current),
        lastSeen: period.end,
        outcome: 'unknown',
      }
      events[at] = incident
      stillOpen.set(occurrence.key, { at, incident })
    }
    // A new fault may hide the ones that seem to end. A new downtime, which is planned and has no rule, does not count.
    const hasNew = occurrences.some(
      ({ key, isPlanned, rule }) => !continued.has(key) && (rule !== undefined || !isPlanned),
    )
    if (!gap) close({ outcome: hasNew ? 'replaced' : 'ended', end: period.start }, stillOpen)
    ;[open, previous] = [stillOpen, period]
  }
  // If the next snapshot is not overdue, the open incidents still last. Otherwise a gap follows the last period.
  if (previous && isOnSchedule(previous, now)) close({ outcome: 'lasts' })
  else if (previous) events.push({ gap: now < previous.end ? 'clock' : 'pause', start: previous.end })
  return events
}

/** Lists the downtimes and the faults in the first snapshot of a period. A damaged snapshot counts as one occurrence. */
async function listOccurrences(history: SnapshotHistory, period: HistoryPeriod): Promise<Occurrence[]> {
  if (period.state === 'OK') return []
  const snapshot = await readSnapshot(history, period, period.start)
  if (typeof snapshot === 'string') {
    const isPlanned = period.state === 'PLANNED'
    const sentence = `the cause is unknown, because its snapshot is damaged: ${snapshot}`
    return [{ key: period.verdict, state: isPlanned ? 'OK' : period.state, isPlanned, sentence }]
  }
  // `false` skips the simulation of failures. `planned` are the faults that follow from maintenance.
  const { cluster, causes, planned, explain } = summarizeCluster(makeCluster(snapshot), false)
  return [
    ...cluster.planned.map(
      (host): Occurrence => ({
        key: host,
        state: 'OK',
        isPlanned: true,
        sentence: `${host} is in maintenance`,
      }),
    ),
    ...[...causes, ...planned]
      // Log lines and role changes that remain from an earlier incident begin no new one.
      .filter(fault => !belongsToEarlierIncident(fault, cluster))
      .map(fault => toOccurrence(fault, explain(fault).sentence)),
  ]
}

/** Converts a fault. Its key consists of the rule and the hosts, servers and trackers, so that later snapshots have the same. */
function toOccurrence(fault: Fault, sentence: string): Occurrence {
  const { cause, state, isPlanned } = fault
  // The servers that real clients show to fail may vary during one outage, so its impact identifies it.
  const impacts: Problem[] = problemsOf(fault).filter(
    ({ rule, place }) =>
      place === 'service' && [rule, cause.rule].every(each => hasTrait(each, 'of traffic')),
  )
  // `fault.alike` is the cause, with the same problem on other hosts.
  const identifying: readonly Problem[] = impacts.length > 0 ? impacts : fault.alike
  const { rule } = impacts[0] ?? cause
  const about = aboutAll(identifying.map(aboutOf))
  const subjects = [
    hostsOf(identifying),
    about.realServers ?? about.backEnds ?? [],
    about.trackers ?? [],
  ].map(each => each.toSorted())
  // The rules that report an absent host share one key, so that the steps of a shutdown and a start are one incident.
  const kind: string = hasTrait(rule, 'absence') ? 'absence' : rule
  return { key: JSON.stringify([kind, isPlanned, subjects]), state, isPlanned, rule: cause.rule, sentence }
}
