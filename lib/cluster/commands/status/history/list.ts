/** `lvs-checks status --history`: lists the incidents, configuration changes and gaps in the history of each cluster. */

import { version } from '@lvs/checks/runtime'
import { describeAge } from '@lvs/host/data'
import { aboutAll } from '@lvs/host/findings'
import { type State, severity } from '@lvs/plugin'
import { paint, renderFacts } from '@lvs/plugin/runner'
import { clean, count, joinWords } from '@lvs/plugin/text'
import { belongsToEarlierIncident } from '#diagnose/earlier-incident.ts'
import type { ClusterOptions, StatusOptions } from '#load/options/options.ts'
import { makeCluster } from '#model/cluster.ts'
import type { Fault } from '#model/fault.ts'
import { listAllChanges } from '#model/group/changes/recent-changes.ts'
import { aboutOf, hostsOf, type Problem, problemsOf } from '#model/problem.ts'
import type { OnHosts } from '#model/settings/changes.ts'
import { describeEdit, publishDifference, writeTime } from '#model/settings/sentences.ts'
import { formatTime } from '#model/time.ts'
import { summarizeCluster } from '#report/summary.ts'
import { hasTrait } from '#rules/rule-index.ts'
import { findGap, type HistoryGapReason, type HistoryPeriod, isOnSchedule } from '#wire/history.ts'
import type { SettingChange } from '#wire/settings/pack.ts'
import type { TextStyle } from '../output/text.ts'
import {
  describeGap,
  findRecorded,
  type MonitoringHostContext,
  type RecordedCluster,
  readSnapshot,
  type SnapshotHistory,
  writeCommandAt,
} from './find.ts'

/** What `--history` lists for one history of a cluster. */
interface HistoryListing {
  readonly cluster: RecordedCluster
  readonly history: SnapshotHistory
  /** The time that the list covers. */
  readonly start: number
  readonly end: number
  readonly events: readonly (Incident | HistoryBlank)[]
  readonly edits: readonly ConfigChangeSet[]
}

const maxShown: number = 20
const maxChanges: number = 3
const recorders = { check: 'the monitoring system', status: 'lvs-checks status' }

/** Renders the output of `--history`. Throws `UserError` if there is no history. */
export async function showHistory(
  { output, since, verbose }: StatusOptions,
  options: ClusterOptions,
  program: MonitoringHostContext & Pick<TextStyle, 'colour'>,
  now: number,
): Promise<string> {
  const { clusters, remarks } = await findRecorded(options, program)
  const from = since === undefined ? 0 : now - since * 1000
  const lists: HistoryListing[] = []
  for (const cluster of clusters)
    for (const history of cluster.histories) {
      // Keep what has reached into --since. A gap without an end lasts until now, and such an incident until it was last seen.
      const events = (await listEvents(history, now)).filter(
        event => (event.end ?? ('gap' in event ? now : event.lastSeen)) >= from,
      )
      const [start, end] = [history.periods[0]?.start ?? 0, history.periods.at(-1)?.end ?? 0]
      const edits: ConfigChangeSet[] = await listEdits(history, Math.max(start, from))
      lists.push({ cluster, history, events, edits, start: Math.max(start, Math.min(from, end)), end })
    }
  if (output === 'json') return `${renderFacts({ version, histories: lists.map(describeList), remarks })}\n`
  const style = { colour: program.colour, isVerbose: verbose > 0 }
  return `${[...lists.map(list => renderList(list, style)), ...remarks.map(clean)].join('\n\n')}\n`
}

function isIncident(event: Incident | HistoryBlank): event is Incident {
  return !('gap' in event)
}

/** Renders one history as text. The newest incident comes last, next to the prompt. */
function renderList(
  { cluster, history, start, end, events, edits }: HistoryListing,
  style: TextStyle,
): string {
  const { faults = [], planned } = Object.groupBy(events.filter(isIncident), event =>
    event.isPlanned ? 'planned' : 'faults',
  )
  const shown = style.isVerbose ? events : events.slice(-maxShown)
  // Changes must not push the incidents off the list.
  const pendingEdits: ConfigChangeSet[] = edits.slice(style.isVerbose ? 0 : -maxShown)
  const hidden = events.length - shown.length + edits.length - pendingEdits.length
  // Removes and renders the changes up to a time, so that they stand between the incidents in the order of time.
  const takeEdits = (until: number): string[] =>
    pendingEdits
      .splice(0, pendingEdits.findLastIndex(each => each.end <= until) + 1)
      .map(set => renderEdit(set, style))
  const source = cluster.histories.length > 1 ? `, according to ${recorders[history.recorder]}` : ''
  const incidentCount =
    (faults.length === 0 ? 'no incident' : count(faults.length, 'incident')) +
    (planned ? ', besides planned work,' : '')
  return [
    `${clean(cluster.name)}: ${incidentCount} in the snapshots from ${formatTime(start)} to ${formatTime(end)}${source}`,
    ...(hidden === 0 ? [] : [`${count(hidden, 'earlier entry', 'earlier entries')}: use -v`]),
    ...shown.flatMap(each => [
      ...takeEdits(each.start),
      isIncident(each) ? renderIncident(each, cluster, style) : renderBlank(each),
    ]),
    ...takeEdits(Infinity),
  ].join('\n\n')
}

function renderIncident(incident: Incident, cluster: RecordedCluster, style: TextStyle): string {
  const { state, isPlanned, sentence, worstSnapshot } = incident
  return [
    describeTimes(incident),
    `  ${isPlanned ? 'planned' : paint(state, style)}: ${clean(sentence)}`,
    `  ${clean(writeCommandAt(cluster, worstSnapshot))}`,
  ].join('\n')
}

function renderEdit({ start, end, changes }: ConfigChangeSet, { isVerbose }: TextStyle): string {
  const shown = isVerbose ? changes : changes.slice(0, maxChanges)
  return [
    `between ${formatTime(start)} and ${formatTime(end, start)}`,
    ...shown.map(each => clean(`  changed on ${joinWords(each.hosts)}: ${describeEdit(each, end)}`)),
    ...(shown.length < changes.length
      ? [`  ${count(changes.length - shown.length, 'more change')}: use -v`]
      : []),
  ].join('\n')
}

function describeTimes(incident: Incident): string {
  const { start, mayBeOlder, lastSeen, end = lastSeen, outcome, isPlanned } = incident
  const begin = `${formatTime(start)}${mayBeOlder ? ' or earlier' : ''}`
  const last = formatTime(end, start)
  if (outcome === 'lasts') return `${begin}, and it still lasts at ${last}`
  if (outcome === 'unknown') return `${begin} to ${last} or later: no snapshot shows its end`
  const length =
    lastSeen === start
      ? 'seen in one snapshot'
      : `${mayBeOlder ? 'at least ' : ''}${describeAge((end - start) / 1000)}`
  return `${begin} to ${last} (${length})${outcome === 'replaced' && !isPlanned ? ', then the cause changed' : ''}`
}

function renderBlank({ gap, start, end }: HistoryBlank): string {
  const until = end === undefined ? 'now' : formatTime(end, start)
  return `${formatTime(start)} to ${until}\n  unknown: ${describeGap(gap)}`
}

function describeList({ cluster, history, start, end, events, edits }: HistoryListing): object {
  return {
    cluster: cluster.name,
    recorder: history.recorder,
    start: writeTime(start),
    end: writeTime(end),
    incidents: events.filter(isIncident).map(({ key: _, worstSnapshot, ...each }) => ({
      ...each,
      start: writeTime(each.start),
      lastSeen: writeTime(each.lastSeen),
      end: writeTime(each.end),
      command: writeCommandAt(cluster, worstSnapshot),
    })),
    changes: edits.flatMap(({ changes }) => changes.map(publishDifference)),
    gaps: events.flatMap(event =>
      isIncident(event)
        ? []
        : { reason: event.gap, start: writeTime(event.start), end: writeTime(event.end) },
    ),
  }
}

/** A fault or a downtime, as one snapshot shows it. */
interface Occurrence {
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
interface Incident extends Occurrence {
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
interface HistoryBlank {
  readonly gap: HistoryGapReason
  readonly start: number
  /** Absent if it lasts. */
  readonly end?: number
}

/** The configuration changes that one snapshot has found. */
interface ConfigChangeSet {
  /** The time of the snapshot before it. */
  readonly start: number
  readonly end: number
  readonly changes: readonly OnHosts<SettingChange>[]
}

/**
 * Lists the configuration changes since a time.
 * The newest readable snapshot is enough, because each one has the journal of earlier changes.
 * If the last one lacks the journal (`past`), it tries the last period that is not UNKNOWN.
 */
async function listEdits(history: SnapshotHistory, since: number): Promise<ConfigChangeSet[]> {
  const lastChecked: HistoryPeriod | undefined = history.periods.findLast(({ state }) => state !== 'UNKNOWN')
  for (const each of new Set([history.periods.at(-1), lastChecked])) {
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

/**
 * Follows each fault through the periods of a history. Returns the incidents and the gaps, in the order of their starts.
 * A period is a series of snapshots with the same verdict. Each fault in it continues the open incident with its key, or begins
 * one. An open incident that the period lacks has ended. No incident continues across a gap: its outcome stays `unknown`.
 */
async function listEvents(history: SnapshotHistory, now: number): Promise<(Incident | HistoryBlank)[]> {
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
