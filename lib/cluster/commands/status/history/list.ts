/** `--history`: the incidents of each cluster. */

import { describeAge } from '@lvs/checks/core'
import { version } from '@lvs/checks/runtime'
import { paint, renderFacts } from '@lvs/plugin/runner'
import { clean, count, joinWords } from '@lvs/plugin/text'
import { formatTime } from '#core/time.ts'
import { describeEdit, publishDifference, writeTime } from '#model/settings/words.ts'
import type { ClusterOptions, StatusOptions } from '#site/options/options.ts'
import type { TextStyle } from '../output/text.ts'
import {
  describeGap,
  findRecorded,
  type History,
  type Monitor,
  type RecordedCluster,
  writeCommandAt,
} from './find.ts'
import { type Blank, type Edit, type Incident, listEdits, listEvents } from './incidents.ts'

interface Listed {
  readonly cluster: RecordedCluster
  readonly history: History
  /** The time that the list covers. */
  readonly start: number
  readonly end: number
  readonly events: readonly (Incident | Blank)[]
  readonly edits: readonly Edit[]
}

const maxShown: number = 20
const maxChanges: number = 3
const recorders = { check: 'the monitoring system', status: 'lvs-checks status' }

/** @throws Refusal */
export async function showHistory(
  { output, since, verbose }: StatusOptions,
  options: ClusterOptions,
  program: Monitor & Pick<TextStyle, 'colour'>,
  now: number,
): Promise<string> {
  const { clusters, remarks } = await findRecorded(options, program)
  const from = since === undefined ? 0 : now - since * 1000
  const lists: Listed[] = []
  for (const cluster of clusters)
    for (const history of cluster.histories) {
      const events = (await listEvents(history, now)).filter(
        each => (each.end ?? ('gap' in each ? now : each.lastSeen)) >= from,
      )
      const [start, end] = [history.periods[0]?.start ?? 0, history.periods.at(-1)?.end ?? 0]
      const edits: Edit[] = await listEdits(history, Math.max(start, from))
      lists.push({ cluster, history, events, edits, start: Math.max(start, Math.min(from, end)), end })
    }
  if (output === 'json') return `${renderFacts({ version, histories: lists.map(describeList), remarks })}\n`
  const style = { colour: program.colour, isVerbose: verbose > 0 }
  return `${[...lists.map(each => renderList(each, style)), ...remarks.map(clean)].join('\n\n')}\n`
}

function isIncident(event: Incident | Blank): event is Incident {
  return !('gap' in event)
}

/** The newest incident comes last, next to the prompt. */
function renderList({ cluster, history, start, end, events, edits }: Listed, style: TextStyle): string {
  const { faults = [], planned } = Object.groupBy(events.filter(isIncident), each =>
    each.isPlanned ? 'planned' : 'faults',
  )
  const shown = style.isVerbose ? events : events.slice(-maxShown)
  // Changes must not push the incidents off the list.
  const left: Edit[] = edits.slice(style.isVerbose ? 0 : -maxShown)
  const hidden = events.length - shown.length + edits.length - left.length
  const takeEdits = (until: number): string[] =>
    left.splice(0, left.findLastIndex(each => each.end <= until) + 1).map(each => renderEdit(each, style))
  const source = cluster.histories.length > 1 ? `, according to ${recorders[history.recorder]}` : ''
  const number =
    (faults.length === 0 ? 'no incident' : count(faults.length, 'incident')) +
    (planned ? ', besides planned work,' : '')
  return [
    `${clean(cluster.name)}: ${number} in the looks from ${formatTime(start)} to ${formatTime(end)}${source}`,
    ...(hidden === 0 ? [] : [`${count(hidden, 'earlier entry', 'earlier entries')}: use -v`]),
    ...shown.flatMap(each => [
      ...takeEdits(each.start),
      isIncident(each) ? renderIncident(each, cluster, style) : renderBlank(each),
    ]),
    ...takeEdits(Number.POSITIVE_INFINITY),
  ].join('\n\n')
}

function renderIncident(incident: Incident, cluster: RecordedCluster, style: TextStyle): string {
  const { state, isPlanned, sentence, worstLook } = incident
  return [
    describeTimes(incident),
    `  ${isPlanned ? 'planned' : paint(state, style)}: ${clean(sentence)}`,
    `  ${clean(writeCommandAt(cluster, worstLook))}`,
  ].join('\n')
}

function renderEdit({ start, end, changes }: Edit, { isVerbose }: TextStyle): string {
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
  if (outcome === 'unknown') return `${begin} to ${last} or later: no look shows its end`
  const length =
    lastSeen === start
      ? 'seen by one look'
      : `${mayBeOlder ? 'at least ' : ''}${describeAge((end - start) / 1000)}`
  return `${begin} to ${last} (${length})${outcome === 'replaced' && !isPlanned ? ', then the cause changed' : ''}`
}

function renderBlank({ gap, start, end }: Blank): string {
  const until = end === undefined ? 'now' : formatTime(end, start)
  return `${formatTime(start)} to ${until}\n  unknown: ${describeGap(gap)}`
}

function describeList({ cluster, history, start, end, events, edits }: Listed): object {
  return {
    cluster: cluster.name,
    recorder: history.recorder,
    start: writeTime(start),
    end: writeTime(end),
    incidents: events.filter(isIncident).map(({ key: _, worstLook, ...each }) => ({
      ...each,
      start: writeTime(each.start),
      lastSeen: writeTime(each.lastSeen),
      end: writeTime(each.end),
      command: writeCommandAt(cluster, worstLook),
    })),
    changes: edits.flatMap(({ changes }) => changes.map(publishDifference)),
    gaps: events.flatMap(each =>
      isIncident(each) ? [] : { reason: each.gap, start: writeTime(each.start), end: writeTime(each.end) },
    ),
  }
}
