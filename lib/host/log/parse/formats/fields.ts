/** Parses log entries that consist of named fields, such as JSON from journalctl, Docker or a log shipper. */

import type { LogClock } from '../clock.ts'
import { type LogEntry, readPid, readPriority, withoutColours } from './entry.ts'
import { readStamp } from './stamp.ts'
import { readOutput, readTextLine, withMessage } from './text-line.ts'

/** The field names that journalctl, Docker, rsyslog, syslog-ng, Fluentd, Vector, Filebeat, Loki and GELF use, in lower case. */
const names = {
  message: ['message', 'msg', 'log', 'short_message', 'line', 'body'],
  time: [
    ...[
      '__realtime_timestamp',
      'isodate',
      'timereported',
      'time',
      '@timestamp',
      'timestamp',
      'timegenerated',
    ],
    ...['date', 'ts'],
  ],
  tag: [
    ...[
      'syslog_identifier',
      'program',
      'programname',
      'ident',
      'appname',
      'app-name',
      'app_name',
      'syslogtag',
    ],
    ...['syslog-tag', 'process.name', 'log.syslog.appname', 'syslog.identifier', 'application_name'],
  ],
  host: ['_hostname', 'hostname', 'host', 'host.hostname', 'host.name'],
  pid: ['syslog_pid', 'pid', 'procid', '_pid', 'process.pid', 'log.syslog.procid'],
  priority: ['priority', 'syslogseverity', 'severity', 'log.syslog.severity.code'],
} as const

/** The fields of an entry, by their names in lower case. The names of nested fields are joined with dots. */
export type LogFields = ReadonlyMap<string, string>

/** Parses a JSON object into flat fields. Returns undefined if the text is not one JSON object. */
export function readJsonFields(text: string): LogFields | undefined {
  if (!text.trimEnd().endsWith('}')) return undefined
  // If a piece between two entries is missing, the rest may be one valid object.
  const keys = text.match(/"(?:MESSAGE|message|log|stream|time)" ?:/g) ?? []
  if (new Set(keys).size < keys.length && text.lastIndexOf('{') === 0) return undefined
  try {
    return new Map(flatten(JSON.parse(text), ''))
  } catch {
    return undefined
  }
}

function flatten(object: object, path: string, depth = 0): [string, string][] {
  return Object.entries(object).flatMap(([key, value]: [string, unknown]): [string, string][] => {
    const name = path + key.toLowerCase()
    if (typeof value === 'object' && value !== null && !Array.isArray(value))
      return depth < 3 ? flatten(value, `${name}.`, depth + 1) : []
    const text = typeof value === 'number' ? String(value) : readJournalValue(value)
    return text === undefined ? [] : [[name, text]]
  })
}

/**
 * Returns the text of a journal field. journalctl prints a text as a list of bytes if it is not UTF-8 or contains control
 * characters. A repeated field is a list.
 */
export function readJournalValue(value: unknown): string | undefined {
  if (typeof value === 'string') return value
  if (!Array.isArray(value)) return undefined
  const values: readonly unknown[] = value
  if (values.every(each => typeof each === 'number'))
    return new TextDecoder().decode(Uint8Array.from(values.slice(0, 4_000)))
  return values.find(each => typeof each === 'string')
}

/**
 * Builds a log entry from named fields. Returns undefined if it has no time.
 * `given` is its time, if that is not one of the fields.
 */
export function readFields(
  fields: LogFields,
  clock: LogClock,
  given?: LogEntry['time'],
): LogEntry | undefined {
  const pick = (kind: keyof typeof names) => fields.get(names[kind].find(name => fields.has(name)) ?? '')
  const written = pick('message')
  const message = written === undefined ? undefined : withoutColours(written)
  const [, tag, tagPid] = /^([^[:]+)(?:\[(\d+)\])?/.exec(pick('tag') ?? '') ?? []
  // A shipper that does not parse a file sends its whole line, and the time when it has read it.
  const shipped = tag === undefined && !fields.has('log') ? readTextLine(message ?? '', clock) : undefined
  if (shipped?.tag !== undefined) return shipped
  const time = given ?? readTime(pick('time') ?? '', clock)
  if (time === undefined) return shipped
  if (message === undefined) return tag === undefined ? undefined : { time, tag, text: undefined }
  if (tag === undefined) return readOutput(message.trimStart(), time, clock)
  const priority = readPriority(pick('priority'))
  return withMessage(
    { time, host: pick('host'), tag, pid: readPid(pick('pid') ?? tagPid), priority },
    message,
  )
}

/** A date, or the time since the epoch in seconds, milliseconds, microseconds or nanoseconds. */
function readTime(text: string, clock: LogClock): LogEntry['time'] | undefined {
  const digits = /^(\d{10}|\d{13}|\d{16}|\d{19})(?:\.\d+)?$/.exec(text)?.[1]
  if (digits !== undefined) return () => Math.trunc(Number(text) * 10 ** (13 - digits.length))
  const stamped = readStamp(text, clock)
  return stamped?.rest === '' ? stamped.time : undefined
}
