/** Parses the timestamp at the start of a log line, in the formats of syslog daemons, journalctl and keepalived's console. */

import { months } from '#data/days.ts'
import { readZone, zones } from '#data/time-zones.ts'
import { type LogClock, resolveTime } from '../clock.ts'
import { findMonths } from './month-names.ts'

/** The time at the beginning of a line, and the rest of the line. */
export interface TimestampedLine {
  /**
   * Returns the time, or undefined for an unknown month or an invalid date.
   * It is computed on demand, because the times of other programs rarely matter.
   */
  readonly time: () => number | undefined
  /** `syslog`: host, tag and message follow. `console`: only the message follows, as in keepalived's own log files. */
  readonly style: 'syslog' | 'rfc5424' | 'console'
  readonly rest: string
}

const clockTime = String.raw`(?<hour>\d{2}):(?<minute>\d{2}):(?<second>\d{2}(?:[.,]\d{1,9})?)(?: (?<half>[AP]M))?`
const weekday = '(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun) '
const month = String.raw`(?<month>[^ \t:"]{1,24}(?: [^ \t:"]{1,16}){0,2}?)`
const day = String.raw`(?<day>\d{1,2})`
const year = String.raw`(?<year>(?:19|20)\d{2})`
/** The length and the priority that the syslog protocol puts before a line. */
const priority = String.raw`(?:(?:\d{1,5} )?<\d{1,3}>(?:(?<version>1) (?=\d{4}-))?)?`

const zone = String.raw`(?: ?(?<zone>[+-]\d{2}(?::?\d{2})?|${Object.keys(zones).join('|')}))?`

/** `Wed Nov 25 10:00:00 2026: `, with --log-console and --log-file. */
const consoleStamp = new RegExp(`^${weekday}(?<month>[A-Z][a-z]{2}) {1,2}${day} ${clockTime} ${year}:(?: |$)`)

const stamps: readonly RegExp[] = [
  // 2026-11-25T10:00:00.123456+01:00, and of journalctl: Wed 2026-11-25 10:00:00 CET
  String.raw`(?:${weekday})?${year}[-/](?<month>\d{2})[-/]${day}[T ]${clockTime}${zone}`,
  // 25.11.2026 10:00:00. With slashes, nobody knows whether the day or the month comes first.
  String.raw`${day}\.(?<month>\d{2})\.${year} ${clockTime}${zone}`,
  // OpenWrt: Wed Nov 25 10:00:00 2026
  `${weekday}${month} {1,2}${day} ${clockTime}${zone} ${year}`,
  // syslog-ng: 2026 Nov 25 10:00:00
  `${year} ${month} {1,2}${day} ${clockTime}`,
  // Nov 25 10:00:00. Some languages pad the month with blanks.
  ` ?${month} {1,5}${day} (?:${year} )?${clockTime}`,
  String.raw`(?<epoch>\d{10}(?:\.\d{1,9})?)`,
].map(stamp => new RegExp(String.raw`^${priority}\[?${stamp}\]?(?:[ \t]|$)`))

/** Caches the last timestamp. In a flood, many lines have the same time. */
let previous: { stamp: string; clock: LogClock; time: number | undefined } | undefined

/** Splits a log line into its time and the rest. Returns undefined if it has no known timestamp. */
export function readStamp(line: string, clock: LogClock): TimestampedLine | undefined {
  let found = consoleStamp.exec(line)
  const isConsole = found !== null
  for (const pattern of stamps) found ??= pattern.exec(line)
  if (found === null) return undefined
  const { 0: stamp, groups = {} } = found
  return {
    time: () => {
      if (previous?.stamp !== stamp || previous.clock !== clock)
        previous = { stamp, clock, time: resolveGroups(groups, clock) }
      return previous.time
    },
    style: isConsole ? 'console' : groups.version === undefined ? 'syslog' : 'rfc5424',
    rest: line.slice(stamp.length),
  }
}

/** Removes the time that keepalived adds with --log-console, because the journal or the container has its own. */
export function withoutConsoleStamp(text: string): string {
  return text.replace(consoleStamp, '')
}

function resolveGroups(groups: Partial<Record<string, string>>, clock: LogClock): number | undefined {
  if (groups.epoch !== undefined) return Math.trunc(Number(groups.epoch) * 1000)
  const written = {
    year: groups.year === undefined ? undefined : Number(groups.year),
    day: Number(groups.day),
    hour: readHour(Number(groups.hour), groups.half),
    minute: Number(groups.minute),
    second: Number(groups.second?.replace(',', '.')),
  }
  const zoned =
    groups.zone === undefined ? clock : { ...clock, offsets: readZone(groups.zone, clock.offsets) }
  const times = readMonth(groups.month ?? '').flatMap(
    each => resolveTime({ ...written, month: each }, zoned) ?? [],
  )
  // If the name fits several months, the latest time counts, so that no line seems older than it is.
  return times.length === 0 ? undefined : Math.max(...times)
}

function readHour(hour: number, half: string | undefined): number {
  return half === undefined ? hour : (hour % 12) + (half === 'PM' ? 12 : 0)
}

/**
 * Returns the possible months, 1 to 12, for a name. There are several if languages disagree:
 * `lis` is November in Polish, but October in Croatian. There is none if the name is unknown.
 * An English name has only its English meaning, although `Jan` is June in Sesotho.
 */
function readMonth(word: string): readonly number[] {
  const english = months.indexOf(word)
  if (english >= 0) return [english + 1]
  // Chinese, Japanese, Korean, Mongolian and Vietnamese count their months.
  const digits = /^(?:Thg )?(\d{1,2})(?:g|[^\dA-Za-z]*)$/.exec(word)?.[1]
  if (digits !== undefined) return [Number(digits)]
  return findMonths(word)
}
