/** `lvs-checks status --history`: lists the incidents, configuration changes and gaps in the history of each cluster. */

import { version } from '@lvs/checks/runtime'
import { describeAge } from '@lvs/host/data'
import { paint, renderFacts } from '@lvs/plugin/runner'
import { clean, count, joinWords } from '@lvs/plugin/text'
import type { ClusterOptions } from '#load/options/options.ts'
import type { StatusOptions } from '#load/options/status-options.ts'
import { makeCluster } from '#model/cluster.ts'
import { listAllChanges } from '#model/group/changes/recent-changes.ts'
import type { OnHosts } from '#model/settings/changes.ts'
import { describeEdit, publishDifference, writeTime } from '#model/settings/sentences.ts'
import { formatTime } from '#model/time.ts'
import type { HistoryPeriod } from '#wire/history.ts'
import type { SettingChange } from '#wire/settings/pack.ts'
import type { TextStyle } from '../output/text.ts'
import { type HistoryBlank, type Incident, listEvents } from './events.ts'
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
