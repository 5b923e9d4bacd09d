import type { LogLine } from './event.ts'
import { withoutConsoleStamp } from './parse-stamp.ts'
import { childOf, isKeepalived, longestText } from './parse-text.ts'

/** The fields that parseJournal reads. */
export const journalFields = 'MESSAGE,PRIORITY,SYSLOG_IDENTIFIER,SYSLOG_PID,_PID,_TRANSPORT,UNIT'

interface Entry {
  readonly line: LogLine
  /** From stdout or stderr: with --log-console, keepalived also writes there what it sends to syslog. */
  readonly isEcho: boolean
}

/**
 * Reads the output of `journalctl -r -o json`: one object per line, newest first. Ignores incomplete lines, and messages
 * that are too large for journalctl (null).
 * @returns oldest first
 */
export function parseJournal(stdout: string): readonly LogLine[] {
  const entries = stdout
    .split('\n')
    .flatMap(row => readEntry(row) ?? [])
    .reverse()
  const logged = new Set(entries.filter(({ isEcho }) => !isEcho).flatMap(({ line }) => keysOf(line)))
  return entries.flatMap(({ line, isEcho }) =>
    isEcho && logged.has(`${secondOf(line)} ${line.text}`) ? [] : [line],
  )
}

/** An entry of the journal. Its time is in milliseconds since the epoch. */
export interface JournalPlace {
  readonly cursor: string
  readonly time: number
}

/** The last complete entry of the same output. */
export function findOldest(stdout: string): JournalPlace | undefined {
  const fields = stdout
    .split('\n')
    .slice(-2)
    .map(readFields)
    .findLast(each => each !== undefined)
  const time = Math.trunc(Number(fields?.__REALTIME_TIMESTAMP) / 1000)
  return time > 0 ? { cursor: String(fields?.__CURSOR), time } : undefined
}

function keysOf(line: LogLine): string[] {
  const second = secondOf(line)
  return [second - 1, second, second + 1].map(each => `${each} ${line.text}`)
}

function secondOf({ time }: LogLine): number {
  return Math.trunc((time ?? 0) / 1000)
}

function readEntry(row: string): Entry | undefined {
  const fields = readFields(row)
  if (fields === undefined) return undefined
  const text = readMessage(fields.MESSAGE)
  if (text === undefined) return undefined
  const source = sourceOf(fields)
  if (source === undefined) return undefined
  const time = Number(fields.__REALTIME_TIMESTAMP) / 1000
  return {
    line: {
      time: Number.isFinite(time) && time > 0 ? Math.trunc(time) : undefined,
      source,
      pid: readNumber(fields.SYSLOG_PID) ?? readNumber(fields._PID),
      child: source === 'keepalived' ? childOf(String(fields.SYSLOG_IDENTIFIER)) : undefined,
      priority: readNumber(fields.PRIORITY),
      text: withoutConsoleStamp(text).slice(0, longestText).trimEnd(),
    },
    isEcho: fields._TRANSPORT === 'stdout',
  }
}

function readFields(row: string): Readonly<Record<string, unknown>> | undefined {
  if (!row.startsWith('{')) return undefined
  try {
    return JSON.parse(row) as Readonly<Record<string, unknown>>
  } catch {
    return undefined
  }
}

/** journalctl prints a text as a list of bytes if it is not UTF-8 or contains control characters. A repeated field is a list. */
function readMessage(message: unknown): string | undefined {
  if (typeof message === 'string') return message
  if (!Array.isArray(message)) return undefined
  const values: readonly unknown[] = message
  if (values.every(value => typeof value === 'number'))
    return new TextDecoder().decode(Uint8Array.from(values.slice(0, longestText)))
  return values.find(value => typeof value === 'string')
}

function sourceOf(fields: Readonly<Record<string, unknown>>): LogLine['source'] | undefined {
  if (fields._TRANSPORT === 'kernel') return 'kernel'
  if (fields.UNIT !== undefined && fields._PID === '1') return 'systemd'
  const identifier = fields.SYSLOG_IDENTIFIER
  return typeof identifier === 'string' && isKeepalived(identifier) ? 'keepalived' : undefined
}

function readNumber(value: unknown): number | undefined {
  return typeof value === 'string' && /^\d{1,10}$/.test(value) ? Number(value) : undefined
}
