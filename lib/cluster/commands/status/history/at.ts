/** `lvs-checks status --at`: loads the snapshots of a past time from the history, instead of querying the hosts. */

import { orderBy, undefinedIfEmpty } from '@lvs/host/data'
import { type Hint, inspect as runTask } from '@lvs/host/findings'
import { UserError } from '@lvs/objects/site'
import { severity } from '@lvs/plugin'
import type { ClusterOptions } from '#load/options/options.ts'
import { formatSpan, type TimeResolver, type TypedTimeSpan } from '#load/options/time-option.ts'
import { makeFailedSnapshot } from '#model/normalize/layout.ts'
import { formatTime } from '#model/time.ts'
import { findGap, type HistoryPeriod, hasFault } from '#wire/history.ts'
import type { SavedSnapshot } from '#wire/saved-snapshot.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import { describeFailure } from '#wire/summarize.ts'
import {
  describeGap,
  findEnd,
  findRecorded,
  type MonitoringHostContext,
  type RecordedCluster,
  readSnapshot,
  type SnapshotHistory,
  writeCommandAt,
} from './find.ts'

/**
 * A period with its neighbours. A period is a series of snapshots with the same `verdict`. Only its first and last one are kept.
 */
interface PeriodWithNeighbours {
  readonly history: SnapshotHistory
  readonly period: HistoryPeriod
  readonly before: HistoryPeriod | undefined
  readonly after: HistoryPeriod | undefined
}

/** Milliseconds. A cluster without a snapshot for this long counts as not monitored any more. */
const retiredAfterMs: number = 7 * 86_400_000
/** Milliseconds. The time of a notification, or the one that a person remembers, may differ this much from that of its fault. */
const nearbyMs: number = 3_600_000

/**
 * Loads one snapshot for each cluster. Its notes say when it was taken.
 * A cluster whose history does not cover the time gets a failed snapshot that says why.
 * Throws `UserError` if the time is in the future, or if there is no history.
 */
export async function loadSnapshotsAt(
  moment: TimeResolver,
  options: ClusterOptions,
  context: MonitoringHostContext,
  now: number,
): Promise<SavedSnapshot> {
  const span = moment(now)
  if (span.from > now)
    throw new UserError(`--at: ${formatSpan(span)} is in the future, this host has ${formatTime(now)}`)
  const { clusters, remarks } = await findRecorded(options, context)
  const found = clusters.map(cluster => ({ cluster, chosen: choosePeriod(cluster, span) }))
  // A site file that has moved has a new history. The old one is not reported if the new one covers this time.
  // Neither is a cluster whose history has ended long before, unless no cluster covers this time.
  const coveredNames = new Set(found.flatMap(({ cluster, chosen }) => (chosen ? cluster.name : [])))
  const isRetired = ({ name, histories }: RecordedCluster) =>
    coveredNames.has(name) ||
    (coveredNames.size > 0 && histories.every(history => findEnd(history) < span.from - retiredAfterMs))
  const snapshots: Snapshot[] = []
  for (const { cluster, chosen } of found)
    if (chosen !== undefined) snapshots.push(await explainSnapshot(cluster, chosen, span))
    else if (!isRetired(cluster)) snapshots.push(describeUncovered(cluster, span))
  const [snapshot, ...others] = snapshots
  if (snapshot === undefined) throw new UserError('no history was found on this host')
  return { snapshot, others: undefinedIfEmpty(others), remarks }
}

function listPeriods({ histories }: RecordedCluster): PeriodWithNeighbours[] {
  return histories.flatMap(history =>
    history.periods.map((period, at, all) => ({ history, period, before: all[at - 1], after: all[at + 1] })),
  )
}

/**
 * Chooses the worst period that may have lasted at that time, and among equal ones the nearest.
 * A verdict changes at an unknown time between two snapshots, so a period may reach up to its neighbours, except across a gap.
 */
function choosePeriod(
  cluster: RecordedCluster,
  { from, to }: TypedTimeSpan,
): PeriodWithNeighbours | undefined {
  const all = listPeriods(cluster)
  // A time with seconds, as --history prints it, selects the snapshot of exactly that second.
  const exact = all.filter(
    ({ period }) => to - from <= 1000 && period.snapshots.some(({ time }) => time >= from && time < to),
  )
  const possible = all.filter(({ period, before, after }) => {
    const start = before && !findGap(before, period) ? Math.min(before.end + 1, period.start) : period.start
    const end = after && !findGap(period, after) ? Math.max(after.start - 1, period.end) : period.end
    return start < to && end >= from
  })
  // severity() is lower for a worse state. PLANNED is OK with a host in maintenance, and wins over a plain OK.
  const rank = ({ state }: HistoryPeriod) => severity(state === 'PLANNED' ? 'advice' : state)
  return (exact.length > 0 ? exact : possible).sort(
    orderBy(
      ({ period }) => rank(period),
      ({ period }) => measureDistance(period, from),
    ),
  )[0]
}

/** Returns the milliseconds from a time to a period, or 0 for a time within it. */
function measureDistance({ start, end }: HistoryPeriod, time: number): number {
  return Math.max(0, start - time, time - end)
}

/** Loads the snapshot of a period, and adds notes: when it was taken, and which other fault was near that time. */
async function explainSnapshot(
  cluster: RecordedCluster,
  { history, period }: PeriodWithNeighbours,
  span: TypedTimeSpan,
): Promise<Snapshot> {
  const snapshot = await readSnapshot(history, period, span.from)
  const show = (time: number) => formatTime(time, span.from)
  if (typeof snapshot === 'string')
    return describeMissing(
      cluster,
      span,
      `the snapshot of ${formatTime(period.start)} is damaged: ${snapshot}`,
      [],
    )
  // Beside a fault, only another one within the typed minute or second is mentioned.
  const searchMs = hasFault(period) ? span.to - span.from : nearbyMs
  const [nearbyFault] = listPeriods(cluster)
    .map(each => each.period)
    .filter(
      historyPeriod =>
        hasFault(historyPeriod) &&
        historyPeriod.verdict !== period.verdict &&
        measureDistance(historyPeriod, span.from) < searchMs,
    )
    .sort(orderBy(period => measureDistance(period, span.from)))
  // The clock was set back if a period starts before the end of the one before it. The times between them have occurred twice.
  const hasOccurredTwice = history.periods.some(
    (period, at) =>
      period.start < span.to && span.from <= (history.periods[at - 1]?.end ?? 0) && isSetBack(history, at),
  )
  const aboutPeriod = `. All snapshots from ${show(period.start)} to ${show(period.end)} had this verdict`
  const notes = [
    `this snapshot is from ${formatTime(snapshot.ended)}${period.end > period.start ? aboutPeriod : ''}`,
    ...(hasOccurredTwice ? ['the clock of this host was set back, so this time has occurred twice'] : []),
    ...(nearbyFault === undefined
      ? []
      : [
          `the cluster ${hasFault(period) ? 'had another fault' : `was ${nearbyFault.state}`} at ${show(nearbyFault.start)}: ${writeCommandAt(cluster, nearbyFault.start)}`,
        ]),
  ]
  // A snapshot with a `problem` has checked nothing, and may lack the name of its cluster.
  const name = snapshot.problem === undefined ? snapshot.layout.name : cluster.name
  return { ...snapshot, layout: { ...snapshot.layout, name }, notes: [...notes, ...(snapshot.notes ?? [])] }
}

function isSetBack({ periods }: SnapshotHistory, at: number): boolean {
  const [before, period] = [periods[at - 1], periods[at]]
  return before !== undefined && period !== undefined && findGap(before, period) === 'clock'
}

/** Returns a failed snapshot that says why no period covers this time. Periods are numbered from 1, so a gap shows a removal. */
function describeUncovered(cluster: RecordedCluster, span: TypedTimeSpan): Snapshot {
  const all = listPeriods(cluster)
  const [before] = all.filter(each => each.period.end < span.from).sort(orderBy(each => -each.period.end))
  const [after] = all.filter(each => each.period.start >= span.to).sort(orderBy(each => each.period.start))
  // `before` is the last period before the time, and `before.after` its successor in the same history.
  const gap = before?.after && findGap(before.period, before.after)
  const isPruned = after !== undefined && after.period.number > 1
  const reason =
    before === undefined
      ? isPruned
        ? describeGap('removed')
        : 'the history begins later'
      : after === undefined
        ? 'the history ends earlier'
        : describeGap(gap ?? 'pause')
  const offer = (side: string, time: number) =>
    runTask(
      `See the nearest snapshot ${side} it, of ${formatTime(time, span.from)}`,
      writeCommandAt(cluster, time),
    )
  return describeMissing(cluster, span, `no snapshot covers ${formatSpan(span)}: ${reason}`, [
    ...(before ? [offer('before', before.period.end)] : []),
    ...(after ? [offer('after', after.period.start)] : []),
  ])
}

function describeMissing(
  { name }: RecordedCluster,
  { from }: TypedTimeSpan,
  text: string,
  hint: Hint,
): Snapshot {
  return makeFailedSnapshot(name, describeFailure(text, hint), from)
}
