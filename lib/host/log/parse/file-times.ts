/** Corrects the time zone and the year of the lines in a log file, by comparing them with the timestamps of the file. */

import type { LogClock } from './clock.ts'
import type { ParsedText } from './parse-text.ts'

/** The times of a log file, in milliseconds since the epoch. */
export interface FileTimes {
  /** undefined if the file system does not record it. */
  readonly created?: number
  readonly modified: number
  /** The time of its first line; undefined if that was not read. */
  readonly begins: number | undefined
  readonly ends: number | undefined
}

const minute = 60_000
const hour = 60 * minute
const day = 24 * hour
const zoneStep = 15 * minute
/** The largest difference between two time zones: UTC-12 and UTC+14. */
const maxDifference = 26 * hour
/** Milliseconds that may pass between the time of a line and its write to the file. */
const writeTime = 2_000

/**
 * Returns the clock of the logging program if it writes local times in another time zone: a container, or an rsyslog that
 * was started before the zone was set.
 * The last line then differs from the last change of the file by an exact multiple of 15 minutes.
 */
export function findOtherZone(file: FileTimes, clock: LogClock): LogClock | undefined {
  const { created, modified, begins, ends } = file
  if (created === undefined || ends === undefined) return undefined
  const shift = Math.round((modified - ends) / zoneStep) * zoneStep
  if (shift === 0 || Math.abs(shift) > maxDifference || Math.abs(modified - ends - shift) > writeTime)
    return undefined
  // The times of a copy or an export prove nothing: it is written at once, long after its lines were logged.
  // But `cp -p` keeps the modification time of the original (`isKept`).
  const isKept = modified < created - 1_000
  const isCopy = modified - created < 1_000 || (begins ?? Infinity) + shift < created - minute
  if (isCopy && !isKept) return undefined
  return { now: clock.now, offsets: clock.offsets.slice(0, 1).map(offset => offset - shift / minute) }
}

/** Whether the last line has the day and the second of the last change of its file, but another month or year. */
export function hasOtherMonth({ modified, ends = modified }: Pick<FileTimes, 'modified' | 'ends'>): boolean {
  const hours = Math.round((modified - ends) / hour)
  const isSameDay = new Date(modified).getDate() === new Date(ends).getDate()
  return isSameDay && hours > 27 * 24 && Math.abs(modified - ends - hours * hour) <= writeTime
}

/**
 * Moves lines to an earlier year if they seem to be later than the next line of keepalived, or than the last change of the
 * file. A file that nobody rotates may contain several years, but its lines may have no year.
 */
export function correctYears(
  parsed: ParsedText,
  file: Pick<FileTimes, 'created' | 'modified'>,
  { now }: LogClock,
): ParsedText {
  const { created = Infinity, modified } = file
  const correct = (time: number | undefined, next: number): number | undefined => {
    if (time === undefined || time <= next + maxDifference || time > now + day) return time
    const date = new Date(time)
    const earlier = date.setUTCFullYear(date.getUTCFullYear() - 1)
    return earlier < created - day ? time : correct(earlier, next)
  }
  let next = modified
  const lines = parsed.lines.toReversed().map(line => {
    const time = correct(line.time, next)
    if (line.source === 'keepalived') next = time ?? next
    return time === line.time ? line : { ...line, time }
  })
  return { ...parsed, lines: lines.reverse(), begins: correct(parsed.begins, next) }
}
