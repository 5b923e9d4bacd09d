/** Converts log timestamps that lack a year or a time zone to absolute times. */

/** The data that completes a time without a year or time zone. */
export interface LogClock {
  /** When the log was read, in milliseconds since the epoch. */
  readonly now: number
  /** Offsets of the local clock from UTC in minutes: now and at the first line, since summer time may have begun or ended. */
  readonly offsets: readonly number[]
}

/** A date as the log contains it. */
export interface WrittenTime {
  readonly year?: number
  /** 1 to 12. */
  readonly month: number
  readonly day: number
  readonly hour: number
  readonly minute: number
  /** May have a fraction. */
  readonly second: number
}

const minute = 60_000
const day = 86_400_000
/** How far a log time may be in the future. Clocks differ, and lines may be written while the log is read. */
const slack = 5 * minute

/**
 * Returns the time in milliseconds since the epoch, or undefined for a date that does not exist.
 * Without a year or time zone, this is the latest possible time in the past.
 * A line can only be from the future, by less than a day, if the clock was set back.
 */
export function resolveTime(written: WrittenTime, clock: LogClock): number | undefined {
  const candidates = yearsOf(written, clock)
    .flatMap(year => utc(written, year) ?? [])
    .flatMap(at => clock.offsets.map(offset => at - offset * minute))
  const past = candidates.filter(time => time <= clock.now + slack)
  const latest = past.length === 0 ? undefined : Math.max(...past)
  const ahead = candidates.filter(time => time > clock.now + slack && time < clock.now + day)
  const isOld = latest === undefined || clock.now - latest > 2 * day
  if (isOld && ahead.length > 0) return Math.min(...ahead)
  return latest ?? candidates[0]
}

/** True if the time is in the future, so that it can only be right if the clock has been set back since. */
export function isFuture(time: number | undefined, { now }: LogClock): boolean {
  return time !== undefined && time > now + slack
}

function yearsOf({ year }: WrittenTime, { now }: LogClock): number[] {
  if (year !== undefined) return [year]
  const current = new Date(now).getUTCFullYear()
  // The local year may begin before the year in UTC.
  return [current + 1, current, current - 1]
}

function utc(written: WrittenTime, year: number): number | undefined {
  const { month, day: date, hour, minute: minutes, second } = written
  if (hour > 23 || minutes > 59 || second >= 61) return undefined
  const at = Date.UTC(year, month - 1, date, hour, minutes, 0, Math.trunc(second * 1000))
  const made = new Date(Date.UTC(year, month - 1, date))
  const isReal = made.getUTCMonth() === month - 1 && made.getUTCDate() === date
  return isReal && Number.isFinite(at) ? at : undefined
}
