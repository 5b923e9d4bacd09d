import { months } from '../../core/days.ts'
import { type LogClock, resolveTime } from './clock.ts'

/** The time at the beginning of a line, and the rest of the line. */
export interface Stamped {
  readonly time: number | undefined
  /** `syslog`: host, tag and message follow. `console`: only the message follows, as in keepalived's own log files. */
  readonly style: 'syslog' | 'rfc5424' | 'console'
  readonly rest: string
}

const date = String.raw`(?<month>[A-Z][a-z]{2}) {1,2}(?<day>\d{1,2})`
const clockTime = String.raw`(?<hour>\d{2}):(?<minute>\d{2}):(?<second>\d{2}(?:[.,]\d{1,9})?)`
/** `2026-11-25T10:00:00.123456+01:00 …`; in RFC 5424 with a priority and a version before it: `<30>1 `. */
const iso = new RegExp(
  String.raw`^(?:<\d{1,3}>(?<version>1) )?(?<year>\d{4})-(?<month>\d{2})-(?<day>\d{2})[T ]${clockTime}(?<zone>Z|[+-]\d{2}:?\d{2})? ?`,
)
/** `Nov 25 10:00:00 `. */
const rfc3164 = new RegExp(String.raw`^(?:<\d{1,3}>)?${date} ${clockTime} `)
/** `Wed Nov 25 10:00:00 2026: `, with --log-console and --log-file. */
const consoleStamp = new RegExp(String.raw`^[A-Z][a-z]{2} ${date} ${clockTime} (?<year>\d{4}): `)

export function readStamp(line: string, clock: LogClock): Stamped | undefined {
  const found = iso.exec(line) ?? rfc3164.exec(line) ?? consoleStamp.exec(line)
  if (found === null) return undefined
  const { version, year, month = '', day, hour, minute, second = '', zone } = found.groups ?? {}
  const written = {
    year: year === undefined ? undefined : Number(year),
    month: Number(month) || months.indexOf(month) + 1,
    day: Number(day),
    hour: Number(hour),
    minute: Number(minute),
    second: Number(second.replace(',', '.')),
    offset: readOffset(zone),
  }
  const isConsole = found[0].endsWith(': ')
  return {
    time: resolveTime(written, clock),
    style: isConsole ? 'console' : version === undefined ? 'syslog' : 'rfc5424',
    rest: line.slice(found[0].length),
  }
}

/** Removes the time that keepalived adds with --log-console, because the journal has its own. */
export function withoutConsoleStamp(text: string): string {
  return text.replace(consoleStamp, '')
}

function readOffset(zone: string | undefined): number | undefined {
  if (zone === undefined) return undefined
  if (zone === 'Z') return 0
  const minutes = Number(zone.slice(1, 3)) * 60 + Number(zone.slice(-2))
  return zone.startsWith('-') ? -minutes : minutes
}
