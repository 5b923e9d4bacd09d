import { describeAge, orderBy, uniqueBy } from '@lvs/host/data'
import { count } from '@lvs/plugin/text'
import { formatTime } from '#model/time.ts'
import { listRolePeriods } from '#report/sentences/role-periods.ts'
import { listEvents, type TimelineEntry } from '#report/sentences/timeline.ts'
import type { ChartSample, ClusterDashboard } from './board.ts'
import { html, type Markup } from './markup.ts'

/** Size limits of the event list. On a wall screen, the events share their column with the forecasts. */
const max = { lines: 15, charactersInLine: 48, listed: 200 }
/** The minimum number of events in the list, and the minimum time that the lanes show. */
const minShown = 3
const minMs = 180_000

/** Renders the timeline: one lane for each director, and the list of events, the newest first. */
export function renderTimeline(
  { status: { cluster }, since, forecasts, texts }: ClusterDashboard,
  runs: readonly ChartSample[],
): Markup {
  const { moments, remarks } = texts.timeline
  const earliest = cluster.began - since * 1000
  const events = listEvents(cluster.directors).filter(({ time }) => time >= earliest)
  const rolePeriods = listRolePeriods(cluster, earliest)
  const changes = listChanges(runs).filter(({ time }) => time >= earliest)
  // The lanes begin at the first known time, so that short logs get the whole width.
  const known = [...rolePeriods.map(({ from }) => from), events[0]?.time ?? [], changes[0]?.time ?? []].flat()
  const first = known.reduce((one, other) => Math.min(one, other), cluster.ended - minMs)
  const start = rolePeriods.length === 0 ? earliest : Math.max(earliest, first)
  const span = cluster.ended - start
  const place = (time: number) => Math.min(100, Math.round((200 * (time - start)) / span) / 2)
  const lanes = cluster.directors.map(({ name }) => {
    const bands = rolePeriods
      .filter(({ host }) => host === name)
      .map(({ from, to, isMaster }) => drawPart(isMaster ? 'master' : 'known', place(from), place(to)))
    const marks = events.filter(({ host }) => host === name).map(({ time }) => drawPart('event', place(time)))
    const distinct = uniqueBy([...bands, ...marks], ({ text }) => text)
    return html`<span>${name}</span><div>${distinct}</div>`
  })
  const all = [...moments, ...changes].toSorted(orderBy(each => each.time)).toReversed()
  const list = (some: readonly TimelineEntry[]) =>
    html`<ol>${some.map(({ time, text }) => html`<li><time>${formatTime(time, cluster.ended)}</time><span>${text}</span></li>`)}</ol>`
  const shown = countFitting(all, max.lines - 2 * forecasts.length)
  const rest = all.slice(shown)
  const notes = remarks.map(remark => html`<p class="note">${remark}</p>`)
  const hasAllLogs = cluster.directors.every(({ name }) => rolePeriods.some(({ host }) => host === name))
  const tick = (part: number) =>
    html`<span>${formatTime(start + part * span, cluster.ended).slice(0, -3)}</span>`
  return html`<section class="timeline"><h3>The last ${describeAge(start === earliest ? since : span / 1000)}<span><i class="master"></i> MASTER <i class="event"></i> event <i class="unknown"></i> unknown</span></h3>
${lanes.length > 0 && html`<div class="lanes">${lanes}<p>${[0, 0.5, 1].map(tick)}</p></div>`}
${all.length === 0 ? html`<p class="note">No event is known within this time</p>` : list(all.slice(0, shown))}
${rest.length > 0 && html`<details><summary>${count(rest.length, 'earlier event')}</summary>${list(rest.slice(0, max.listed))}${rest.length > max.listed && html`<p class="note">${rest.length - max.listed} more: lvs-checks status --since ${since}s -v</p>`}</details>`}
${hasAllLogs && notes.length > 1 ? html`<details><summary>${notes.length} remarks on the logs</summary>${notes}</details>` : notes}</section>`
}

function countFitting(moments: readonly TimelineEntry[], lines: number): number {
  let used = 0
  for (const [at, { text }] of moments.entries()) {
    used += Math.ceil(text.length / max.charactersInLine)
    if (used > lines && at >= minShown) return at
  }
  return moments.length
}

/** Draws a band or a mark in a lane. `from` and `to` are percent of its width. */
function drawPart(className: string, from: number, to?: number): Markup {
  return html`<i class="${className}" style="left:${from}%${to !== undefined && `;width:${to - from}%`}"></i>`
}

/**
 * Lists the changes of the verdicts on redundancy (`reserve`) and clients between the runs of --every.
 * No log shows what clients got, but these runs do.
 */
function listChanges(runs: readonly ChartSample[]): TimelineEntry[] {
  return runs.flatMap((run, at) =>
    (['reserve', 'clients'] as const).flatMap(question => {
      const before = runs[at - 1]?.[question].title
      const { title } = run[question]
      return before === undefined || before === title ? [] : { time: run.time, text: title }
    }),
  )
}
