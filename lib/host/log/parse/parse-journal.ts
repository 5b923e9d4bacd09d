import { type Fields, parseJson } from '#data/json.ts'
import type { LogLine } from './event.ts'
import { readTag } from './formats/entry.ts'
import { readJournalValue } from './formats/fields.ts'
import { withoutConsoleStamp } from './formats/stamp.ts'
import { isLossNotice } from './lost-lines.ts'
import { maxTextLength, withoutEchoes } from './parse-text.ts'

/** The fields that parseJournal reads. */
export const journalFields = 'MESSAGE,PRIORITY,SYSLOG_IDENTIFIER,SYSLOG_PID,_PID,_TRANSPORT,UNIT'

/**
 * Reads the output of `journalctl -r -o json`: one object per line, newest first. Ignores incomplete lines, and messages
 * that are too large for journalctl (null).
 * @returns oldest first
 */
export function parseJournal(stdout: string): readonly LogLine[] {
  const lines: LogLine[] = []
  const printed = new Set<LogLine>()
  for (const row of stdout.split('\n').reverse()) {
    const fields = readFields(row)
    const line = fields && readLine(fields)
    if (line === undefined) continue
    lines.push(line)
    // With --log-console, keepalived also writes to stdout or stderr what it sends to syslog.
    if (fields?._TRANSPORT === 'stdout') printed.add(line)
  }
  return withoutEchoes(lines, printed)
}

/** Whether each row of that output is an entry with a time, or a remark of journalctl. */
export function isJournalOutput(stdout: string): boolean {
  const isEntry = (row: string) => Number(readFields(row)?.__REALTIME_TIMESTAMP) > 0
  return stdout.split('\n').every(row => row === '' || /^-- .* --$/.test(row) || isEntry(row))
}

/** The position of an entry in the journal. Its time is in milliseconds since the epoch. */
export interface JournalPosition {
  readonly cursor: string
  readonly time: number
}

/** Returns the position of the last complete entry in the output of `journalctl -r -o json`, which is the oldest one. */
export function findOldest(stdout: string): JournalPosition | undefined {
  const fields = stdout
    .split('\n')
    .slice(-2)
    .map(readFields)
    .findLast(each => each !== undefined)
  const time = Math.trunc(Number(fields?.__REALTIME_TIMESTAMP) / 1000)
  return time > 0 ? { cursor: String(fields?.__CURSOR), time } : undefined
}

function readLine(fields: Fields): LogLine | undefined {
  const text = readJournalValue(fields.MESSAGE)
  if (text === undefined) return undefined
  const source = sourceOf(fields, text)
  if (source === undefined) return undefined
  const time = Number(fields.__REALTIME_TIMESTAMP) / 1000
  // The runtime of a container gives everything on stderr the priority err.
  const isPrinted = withoutConsoleStamp(text) !== text
  return {
    time: Number.isFinite(time) && time > 0 ? Math.trunc(time) : undefined,
    source,
    pid: readNumber(fields.SYSLOG_PID) ?? readNumber(fields._PID),
    ...readTag(String(fields.SYSLOG_IDENTIFIER)),
    priority: isPrinted ? undefined : readNumber(fields.PRIORITY),
    text: withoutConsoleStamp(text).slice(0, maxTextLength).trimEnd(),
  }
}

export function readFields(row: string): Fields | undefined {
  return row.startsWith('{') ? (parseJson(row) as Fields | undefined) : undefined
}

function sourceOf(fields: Fields, text: string): LogLine['source'] | undefined {
  if (fields._TRANSPORT === 'kernel') return 'kernel'
  if (fields._TRANSPORT === 'driver') return isLossNotice('systemd-journald', text) ? 'logger' : undefined
  if (fields.UNIT !== undefined && fields._PID === '1') return 'systemd'
  // The identifier of a container is its name.
  if (withoutConsoleStamp(text) !== text) return 'keepalived'
  const identifier = fields.SYSLOG_IDENTIFIER
  return typeof identifier === 'string' && readTag(identifier) !== undefined ? 'keepalived' : undefined
}

function readNumber(value: unknown): number | undefined {
  return typeof value === 'string' && /^\d{1,10}$/.test(value) ? Number(value) : undefined
}
