/**
 * The snapshot history in the state directory. Each file is a saved snapshot, and its name is its only index.
 * So a run never rewrites what another one may be writing.
 */

import type { State } from '@lvs/plugin'
import { clusterFiles } from './stored-files.ts'

/** The limits of each history. */
export const historyLimits = { snapshots: 200, bytes: 32_000_000, bytesOfOne: clusterFiles.history.maxBytes }

/** Who has recorded a snapshot. The two have separate histories, because only the monitoring system knows the downtimes. */
export type Recorder = 'check' | 'status'

/** What all snapshots of a period have in common. Times are milliseconds since the epoch. */
export interface PeriodHeader {
  /** Identifies the cluster. */
  readonly key: string
  readonly recorder: Recorder
  /** The sequence number of the period. It gives the order, because a clock may jump. A missing number was removed. */
  readonly number: number
  readonly start: number
  /** Seconds until the next snapshot is due. */
  readonly interval: number
  /** PLANNED is OK, with a host in maintenance. */
  readonly state: State | 'PLANNED'
  /** A checksum of the result. */
  readonly verdict: string
}

interface StoredSnapshot {
  readonly name: string
  readonly bytes: number
}

/** Snapshots with the same result, without a gap between them. The state directory keeps the first and the last one. */
export interface HistoryPeriod extends PeriodHeader {
  readonly end: number
  /** The saved snapshots, oldest first. */
  readonly snapshots: readonly (StoredSnapshot & { readonly time: number })[]
}

export function nameSnapshot(header: PeriodHeader, time: number): string {
  const { key, recorder, number, start, interval, state, verdict } = header
  return [key, recorder, number, start, interval, state, verdict, time, 'json'].join('.')
}

/** Matches the result of `nameSnapshot`: `KEY.RECORDER.NUMBER.START.INTERVAL.STATE.VERDICT.TIME.json`. */
const pattern: RegExp =
  /^([\w.-]{1,120})\.(check|status)\.(\d{1,15})\.(\d{1,13})\.(\d{1,7})\.(OK|PLANNED|WARNING|CRITICAL|UNKNOWN)\.([\da-f]{1,8})\.(\d{1,13})\.json$/

/**
 * Groups the files whose names only differ in the time into periods, in the order of their recording. Other files are ignored.
 */
export function listPeriods(files: readonly StoredSnapshot[]): HistoryPeriod[] {
  const periods = new Map<
    string,
    PeriodHeader & { end: number; snapshots: HistoryPeriod['snapshots'][number][] }
  >()
  for (const file of files) {
    const [, key, recorder, number, startText, interval, state, verdict = '', timeText] =
      pattern.exec(file.name) ?? []
    const [start, time] = [Number(startText), Number(timeText)]
    if (key === undefined || time < start) continue
    const period = periods.getOrInsertComputed(file.name.slice(0, -`${timeText}.json`.length), () => ({
      key,
      recorder: recorder as Recorder,
      number: Number(number),
      start,
      interval: Number(interval),
      state: state as PeriodHeader['state'],
      verdict,
      end: time,
      snapshots: [],
    }))
    period.end = Math.max(period.end, time)
    period.snapshots.push({ ...file, time })
  }
  for (const { snapshots } of periods.values()) snapshots.sort((one, other) => one.time - other.time)
  return [...periods.values()].sort((one, other) => one.number - other.number || one.start - other.start)
}

/** The tolerance of the schedule in milliseconds. Runs take different times, and two of them may record in the wrong order. */
const toleranceMs: number = 60_000

/** True if a snapshot at this time comes on schedule: at most 1.5 intervals after the end of the period. */
export function isOnSchedule({ end, interval }: HistoryPeriod, time: number): boolean {
  return time > end - toleranceMs && time <= end + interval * 1_500 + toleranceMs
}

export type HistoryGapReason = 'removed' | 'clock' | 'pause'

/**
 * Returns why snapshots are missing between two periods, or undefined if none is missing.
 * `removed`: a period between them was deleted. `clock`: the clock was set back. `pause`: no run has recorded one in time.
 */
export function findGap(before: HistoryPeriod, after: HistoryPeriod): HistoryGapReason | undefined {
  if (after.number > before.number + 1) return 'removed'
  if (isOnSchedule(before, after.start)) return undefined
  return after.start < before.end ? 'clock' : 'pause'
}

export function hasFault({ state }: PeriodHeader): boolean {
  return state !== 'OK' && state !== 'PLANNED'
}
