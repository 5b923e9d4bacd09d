/** Follows each fault through the periods of a history. */

import { aboutAll } from '@lvs/checks/core'
import { type State, severity } from '@lvs/plugin'
import { belongsToEarlierIncident } from '#diagnose/earlier-incident.ts'
import { makeCluster } from '#model/cluster.ts'
import type { Fault } from '#model/fault.ts'
import { listAllChanges } from '#model/group/suspects/past.ts'
import { aboutOf, hostsOf } from '#model/problem.ts'
import type { OnHosts } from '#model/settings/changes.ts'
import { summarizeCluster } from '#report/summary.ts'
import { hasTrait } from '#rules/rule-index.ts'
import { findGap, type Gap, isOnSchedule, type Period } from '#wire/history.ts'
import type { Change } from '#wire/settings/pack.ts'
import { type History, readSnapshot } from './find.ts'

/** A fault or a downtime, as one look shows it. */
interface Occurrence {
  /** The same as long as it lasts. */
  readonly key: string
  readonly state: State
  readonly isPlanned: boolean
  /** Absent for a downtime, and for a damaged look. */
  readonly rule?: string
  readonly sentence: string
}

/** Its state and its sentence are those of its worst look. Times are milliseconds since the epoch. */
export interface Incident extends Occurrence {
  readonly worstLook: number
  /** Its first look. */
  readonly start: number
  /** No look shows the time before its start. */
  readonly mayBeOlder: boolean
  readonly lastSeen: number
  /** `replaced`: another fault or a planned one has begun at its end, and may hide it. `unknown`: looks are missing. */
  readonly outcome: 'ended' | 'replaced' | 'lasts' | 'unknown'
  /** The first look without it. */
  readonly end?: number
}

/** A time without looks. */
export interface Blank {
  readonly gap: Gap
  readonly start: number
  /** Absent if it lasts. */
  readonly end?: number
}

/** The changes of settings that one look has found. */
export interface Edit {
  /** The look before it. */
  readonly start: number
  readonly end: number
  readonly changes: readonly OnHosts<Change>[]
}

/** Each look has the journal of the changes before it. */
export async function listEdits(history: History, since: number): Promise<Edit[]> {
  const period: Period | undefined = history.periods.findLast(({ state }) => state !== 'UNKNOWN')
  for (const each of new Set([history.periods.at(-1), period])) {
    const snapshot = each && (await readSnapshot(history, each, each.end))
    if (typeof snapshot === 'object' && snapshot.past !== undefined)
      return listAllChanges(since, makeCluster(snapshot)).map(changes => ({
        start: changes[0]?.from ?? 0,
        end: changes[0]?.until ?? 0,
        changes,
      }))
  }
  return []
}

/** In the order of their starts. */
export async function listEvents(history: History, now: number): Promise<(Incident | Blank)[]> {
  const events: (Incident | Blank)[] = []
  /** The place of each incident that the last period has. */
  let open = new Map<string, { readonly at: number; readonly incident: Incident }>()
  const close = (change: Partial<Incident>, stays?: ReadonlyMap<string, unknown>) => {
    for (const [key, { at, incident }] of open) if (!stays?.has(key)) events[at] = { ...incident, ...change }
  }
  let before: Period | undefined
  for (const period of history.periods) {
    const gap = before && findGap(before, period)
    if (before && gap) events.push({ gap, start: before.end, end: period.start })
    const known = gap ? new Map<string, never>() : open
    const occurrences = await listOccurrences(history, period)
    const next: typeof open = new Map()
    for (const occurrence of occurrences) {
      if (next.has(occurrence.key)) continue
      const own = { ...occurrence, worstLook: period.start }
      const mayBeOlder = before === undefined || gap !== undefined
      const { at = events.length, incident: earlier = { ...own, start: period.start, mayBeOlder } } =
        known.get(occurrence.key) ?? {}
      const isWorse = severity(own.state) < severity(earlier.state)
      const incident: Incident = { ...earlier, ...(isWorse && own), lastSeen: period.end, outcome: 'unknown' }
      events[at] = incident
      next.set(occurrence.key, { at, incident })
    }
    const hasNew = occurrences.some(
      ({ key, isPlanned, rule }) => !known.has(key) && (rule !== undefined || !isPlanned),
    )
    if (!gap) close({ outcome: hasNew ? 'replaced' : 'ended', end: period.start }, next)
    ;[open, before] = [next, period]
  }
  if (before && isOnSchedule(before, now)) close({ outcome: 'lasts' })
  else if (before) events.push({ gap: now < before.end ? 'clock' : 'pause', start: before.end })
  return events
}

async function listOccurrences(history: History, period: Period): Promise<Occurrence[]> {
  if (period.state === 'OK') return []
  const snapshot = await readSnapshot(history, period, period.start)
  if (typeof snapshot === 'string') {
    const isPlanned = period.state === 'PLANNED'
    const sentence = `the cause is unknown, because its look is damaged: ${snapshot}`
    return [{ key: period.verdict, state: isPlanned ? 'OK' : period.state, isPlanned, sentence }]
  }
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
      .filter(each => !belongsToEarlierIncident(each, cluster))
      .map(each => toOccurrence(each, explain(each).sentence)),
  ]
}

function toOccurrence({ cause: { rule }, alike, state, isPlanned }: Fault, sentence: string): Occurrence {
  const about = aboutAll(alike.map(aboutOf))
  const subjects = [hostsOf(alike), about.realServers ?? about.backEnds ?? [], about.trackers ?? []].map(
    each => each.toSorted(),
  )
  // The steps of a shutdown and a start are one incident.
  const kind: string = hasTrait(rule, 'absence') ? 'absence' : rule
  return { key: JSON.stringify([kind, isPlanned, subjects]), state, isPlanned, rule, sentence }
}
