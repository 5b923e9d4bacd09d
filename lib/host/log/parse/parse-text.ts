/**
 * Extracts the lines of keepalived, the kernel and systemd from the text of a log file, and counts the lines that it cannot
 * understand.
 */

import { isFuture, type LogClock } from './clock.ts'
import type { LogLine } from './event.ts'
import { type LogEntry, type RawLogEntry, readTag } from './formats/entry.ts'
import { readRows } from './formats/rows.ts'
import { readStamp } from './formats/stamp.ts'
import {
  beginsLikeKeepalived,
  containsLine,
  containsMessage,
  containsTag,
  hasOtherMessage,
  isBinary,
  isMixedUp,
  looksLikeKeepalivedText,
} from './formats/traces.ts'
import { isLossNotice } from './lost-lines.ts'

export interface ParsedText {
  /** Lines of keepalived, of the kernel, of systemd about keepalived, and about dropped messages, oldest first. */
  readonly lines: readonly LogLine[]
  /** The time of the oldest line, from any program. undefined if the text has no line in a known format. */
  readonly begins: number | undefined
  /** The time of the newest line. */
  readonly ends: number | undefined
  /** Lines that may be from keepalived, but were not understood. */
  readonly unclear?: UnparsedLogLines
  /** Set if the text begins with its newest line, like the output of `journalctl --reverse`. */
  readonly isReversed?: true
}

export interface UnparsedLogLines {
  readonly count: number
  /** The time of the first line after them; undefined if they are the last ones. */
  readonly until: number | undefined
}

/** Longer lines are cut: no known message is longer. */
export const maxTextLength = 2000

const uptime = /^\[ {0,10}\d{1,10}\.\d{1,9}\] /
/** Maximum number of copies that all "message repeated" lines of one text may produce. */
const maxRepeats = 10_000
/**
 * Limits the work for one file, counted in entries. No log of 16 MiB has more.
 * A row without a time costs as much as several entries.
 */
const maxEffort = 500_000
const undatedEffort = 5

/**
 * Parses a log file in any format of formats/. Each row is a line of keepalived, a line of another program, or unclear.
 * `text` must begin with a complete line.
 */
export function parseText(text: string, clock: LogClock): ParsedText {
  const strict = collect(readRows(text, clock, true), clock, isNamed)
  if (
    strict.strangers.size === 0 ||
    strict.lines.some(({ source, pid }) => source === 'keepalived' && pid !== undefined)
  )
    return putInOrder(strict)
  // Parses again, and accepts the tags whose messages look like keepalived's. A container has no tag, or its name as the tag.
  return putInOrder(
    collect(readRows(text, clock, false), clock, entry => isNamed(entry) || strict.strangers.has(entry.tag)),
  )
}

/** Reads the output of `dmesg --time-format iso`. */
export function parseDmesg(text: string, clock: LogClock): readonly LogLine[] {
  return text.split('\n').flatMap(row => {
    const stamped = readStamp(row, clock)
    return stamped === undefined ? [] : [makeLine('kernel', { time: stamped.time, text: stamped.rest })]
  })
}

interface Collected extends ParsedText {
  /** Tags that are not keepalived's, but whose messages look like those of keepalived. */
  readonly strangers: ReadonlySet<string | undefined>
}

function collect(
  rows: Iterable<RawLogEntry>,
  clock: LogClock,
  isKeepalived: (entry: LogEntry) => boolean,
): Collected {
  const lines: LogLine[] = []
  const printed = new Set<LogLine>()
  const strangers = new Set<string | undefined>()
  let begins: number | undefined
  let unclear: UnparsedLogLines | undefined
  let last: LogEntry | undefined
  let previous: LogLine | undefined
  /** Lines from before the clock was set back, and the first possible time after each of them. */
  const corrected = new Map<LogLine, number | undefined>()
  let futureLines: LogLine[] = []
  let repeatsLeft = maxRepeats
  let effort = 0
  for (const { raw, entry } of rows) {
    effort += entry === undefined ? undatedEffort : 1
    if (effort > maxEffort) {
      unclear = { count: (unclear?.count ?? 0) + 1, until: undefined }
      break
    }
    const source = entry && (isKeepalived(entry) ? 'keepalived' : findSource(entry))
    const { line, times } = readRepeats(entry, entry && source && makeLine(source, entry), previous)
    previous = entry === undefined ? previous : line
    if (begins === undefined || isFuture(begins, clock)) begins = pickEarlier(begins, entry?.time())
    if (futureLines.length > 0 && entry?.time() !== undefined && !isFuture(entry.time(), clock)) {
      for (const line of futureLines) corrected.set(line, entry.time())
      futureLines = []
    }
    last = entry ?? last
    if (isUnclear(raw, entry, line)) unclear = { count: (unclear?.count ?? 0) + 1, until: undefined }
    else if (unclear !== undefined && unclear.until === undefined)
      unclear = { ...unclear, until: entry?.time() }
    if (line === undefined && entry !== undefined && soundsLikeKeepalived(entry)) strangers.add(entry.tag)
    if (line === undefined || entry?.text === undefined) continue
    const copies = Math.max(0, Math.min(times - 1, repeatsLeft))
    repeatsLeft -= copies
    for (let made = 0; made <= copies; made++) {
      const copy = { ...line }
      lines.push(copy)
      if (entry.isConsole === true) printed.add(copy)
      if (isFuture(copy.time, clock)) futureLines.push(copy)
    }
  }
  const dated = withoutEchoes(lines, printed).map(line =>
    corrected.has(line) ? { ...line, time: corrected.get(line) } : line,
  )
  return { lines: dated, begins, unclear, strangers, ends: last?.time() }
}

/** Matches the line into which rsyslog on Ubuntu joins equal messages. */
const repeated = /^message repeated (\d{1,9}) times: \[ ?(.*)\]$/
/** Matches the line that other syslog daemons write after the first of several equal messages. */
const repeatedLast = /^(?:\S{1,255} )?(?:--- )?last message repeated (\d{1,9}) times?\b/

/** Returns the line that an entry stands for, and how often it was logged. */
function readRepeats(
  entry: LogEntry | undefined,
  line: LogLine | undefined,
  previous: LogLine | undefined,
): { readonly line: LogLine | undefined; readonly times: number } {
  const again = previous && repeatedLast.exec(entry?.text ?? '')
  if (again) return { line: { ...previous, time: entry?.time() }, times: Number(again[1]) }
  const joined = line && repeated.exec(line.text)
  if (joined) return { line: { ...line, text: joined[2] ?? '' }, times: Number(joined[1]) }
  return { line, times: 1 }
}

function pickEarlier(one: number | undefined, other: number | undefined): number | undefined {
  return one === undefined || other === undefined ? (one ?? other) : Math.min(one, other)
}

function isNamed({ tag, isConsole = false }: LogEntry): boolean {
  return tag === undefined ? isConsole : readTag(tag) !== undefined
}

function soundsLikeKeepalived({ tag, text = '', isConsole = false }: LogEntry): boolean {
  return (isConsole && /keepalived/i.test(tag ?? '')) || beginsLikeKeepalived(text)
}

function findSource({ tag, text = '' }: LogEntry): LogLine['source'] | undefined {
  if (tag === 'kernel') return 'kernel'
  if (isLossNotice(tag ?? '', text)) return 'logger'
  return (tag === 'systemd' || tag === 'init.scope') && text.includes('keepalived') ? 'systemd' : undefined
}

/**
 * True if a row may be from keepalived, but was not understood.
 * Other programs write rows without a time too, such as stack traces, and those do not count.
 */
function isUnclear(raw: string, entry: LogEntry | undefined, line: LogLine | undefined): boolean {
  if (entry === undefined) return looksLikeKeepalivedText(raw) || isBinary(raw)
  const { tag, text } = entry
  if (text !== undefined && containsLine(text)) return true
  if (raw.startsWith('{') && hasOtherMessage(raw, text ?? '')) return true
  if (line !== undefined) return line.time === undefined || text === undefined || isMixedUp(line.text)
  if (tag === undefined) return looksLikeKeepalivedText(raw)
  // In an unknown template, another word may be in the place of the tag.
  if (text === undefined || !containsMessage(text)) return false
  const isOdd = entry.pid === undefined && /\d$/.test(tag)
  return (
    isOdd || raw.replace(text, '').includes('Keepalived') || containsTag(text) || entry.time() === undefined
  )
}

function makeLine(
  source: LogLine['source'],
  { time, host, tag = '', pid, priority, text = '' }: LogEntry,
): LogLine {
  const message = source === 'kernel' ? text.replace(uptime, '') : text
  return {
    time: time(),
    source,
    host,
    pid: source === 'systemd' ? 1 : pid,
    priority,
    ...readTag(tag),
    text: message.slice(0, maxTextLength).trimEnd(),
  }
}

/**
 * Reverses the lines if the log has its newest line first.
 * A clock that is set back makes one step into the past, but a reversed log makes only such steps.
 */
function putInOrder({ lines, begins, ends, unclear }: Collected): ParsedText {
  if (begins === undefined || ends === undefined || ends >= begins) return { lines, begins, ends, unclear }
  const times = [begins, ...lines.flatMap(({ time }) => time ?? []), ends]
  const steps = times.slice(1).map((time, at) => time - (times[at] ?? time))
  if (steps.some(step => step > 0) || steps.filter(step => step < 0).length < 2)
    return { lines, begins, ends, unclear }
  return {
    lines: lines.toReversed(),
    begins: ends,
    ends: begins,
    unclear: unclear && { ...unclear, until: undefined },
    isReversed: true,
  }
}

/**
 * Removes console lines that repeat a syslog line.
 * With --log-console, keepalived also prints what it sends to syslog, and systemd logs both.
 * `printed` are the lines from its console.
 */
export function withoutEchoes(lines: readonly LogLine[], printed: ReadonlySet<LogLine>): readonly LogLine[] {
  if (printed.size === 0 || printed.size === lines.length) return lines
  const keyOf = ({ time = 0, text }: LogLine, shift = 0) => `${Math.trunc(time / 1000) + shift} ${text}`
  const logged = new Set(lines.flatMap(line => (printed.has(line) ? [] : keyOf(line))))
  return lines.filter(line => !printed.has(line) || ![-1, 0, 1].some(shift => logged.has(keyOf(line, shift))))
}
