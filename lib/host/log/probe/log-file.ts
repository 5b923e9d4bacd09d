/** Reads and parses the end of a log file, and of its rotated files if the requested time goes back further. */

import type { Deadline } from '@lvs/plugin'
import { count, quote } from '@lvs/plugin/text'
import { sumBy } from 'es-toolkit/math'
import { limits } from '#data/limits.ts'
import { adviseForFile } from '#files/grant-access.ts'
import { fix } from '#findings/action.ts'
import { type Failure, failure, type Outcome, success } from '#probes/outcome.ts'
import type { Probes } from '#probes/probes.ts'
import type { LogClock } from '../parse/clock.ts'
import type { LogGap, LogLine } from '../parse/event.ts'
import { correctYears, findOtherZone, hasOtherMonth } from '../parse/file-times.ts'
import { isBinary } from '../parse/formats/traces.ts'
import { type ParsedText, parseText } from '../parse/parse-text.ts'
import type { LogPosition } from './log-older.ts'
import { type LogPiece, readPiece } from './log-piece.ts'
import { hasKeepalivedLines } from './log-request.ts'
import { listRotated, maxRotations } from './log-rotation.ts'

/** The end of a log file. If it begins too late, it is continued by the previous files of the rotation. */
export interface LogFileEnd {
  readonly path: string
  /** The files in words, such as `/var/log/syslog and /var/log/syslog.1`. */
  readonly from: string
  /** Oldest first. Some may be older than requested. */
  readonly lines: readonly LogLine[]
  readonly completeSince: number | undefined
  /** The time of the oldest line, if older ones were not read. */
  readonly cutAt?: number
  readonly gap?: LogGap
  readonly knowsKeepalived: boolean
  /** Where the oldest line begins; undefined if a search cannot continue there. */
  readonly place: LogPosition | undefined
  /** The last change of the file, in milliseconds since the epoch. */
  readonly modified: number
}

export interface FileRequest {
  /** The start of the requested time, in milliseconds since the epoch. */
  readonly since: number
  /** For lines since then, the check reads up to 16 MiB, and more than one rotated file. */
  readonly needed?: number
}

interface NeededProbes {
  readonly request: FileRequest
  readonly clock: LogClock
  readonly probes: Pick<Probes, 'readFile' | 'readFileEnd' | 'listDirectory' | 'describeFile'>
  readonly deadline: Deadline
}

/** Bytes of the first read, which is usually enough for the last minutes. */
const usualBytes = 262_144
const byteLimit = 4_194_304
/** If a rotated file ends more than a day before the current one begins, files between them may be missing. */
const maxPauseMs = 86_400_000

const useKnownFormat = [fix('Use --log with a file in the default format of syslog or journalctl')]

interface LogFilePart extends ParsedText, Omit<LogPiece, 'bytes'> {
  readonly path: string
  /** The clock with the time zone of its lines. */
  readonly clock: LogClock
  /** The bytes that were read, and that could have been read. */
  readonly size: number
  readonly limit: number
  readonly isEmpty: boolean
  readonly isText: boolean
}

/**
 * Reads the end of a log file, back to `since`, but at most 4 MiB. If the file begins later, also reads its rotated files.
 * A file without any line in a known format is a failure of kind `malformed`.
 */
export async function readLogFile(path: string, probes: NeededProbes): Promise<Outcome<LogFileEnd>> {
  const { since } = probes.request
  const current = await readEnough(path, usualBytes, limits.logFiles, probes)
  if (!current.ok) return explain(current)
  const { modified, target: log = path } = current.value
  const { parts, unread, isCut } = await addRotated(log, current.value, {
    ...probes,
    clock: current.value.clock,
  })
  const [oldest = current.value] = parts
  const lines = parts.flatMap(part => part.lines)
  const gap = parts.flatMap(part => findGap(part, part === current.value) ?? []).at(-1) ?? unread
  // Nothing was logged after the last change of a file: of an empty one, or of one that cannot be read.
  const begins = Math.min(...parts.map(part => part.begins ?? part.modified), unread?.until ?? Infinity)
  const others = parts.length > 2 ? count(parts.length - 1, 'rotated file') : oldest.path
  // A later search for older lines cannot continue across a gap, or in the middle of a compressed or UTF-16 file.
  const canContinue =
    unread === undefined && (gap?.until ?? 0) <= begins && !(oldest.isConverted && oldest.offset > 0)
  return success({
    path,
    from: parts.length === 1 ? path : `${path} and ${others}`,
    lines,
    completeSince: Math.max(since, begins, gap?.until ?? 0, findBreak(current.value, parts.at(-2))),
    cutAt: isCut ? begins : undefined,
    gap: gap !== undefined && gap.until > since ? gap : undefined,
    knowsKeepalived: hasKeepalivedLines(lines),
    place: canContinue
      ? { log, path: parts.length === 1 ? log : oldest.path, offset: oldest.offset, clock: oldest.clock }
      : undefined,
    modified,
  })
}

interface LogFileSeries {
  /** Oldest first. */
  readonly parts: readonly LogFilePart[]
  /** Set if the file before `parts` cannot be read. */
  readonly unread?: LogGap
  /** True if the log has older lines, but too many to read. */
  readonly isCut: boolean
}

async function addRotated(log: string, current: LogFilePart, probes: NeededProbes): Promise<LogFileSeries> {
  const { since, needed = Infinity } = probes.request
  const parts = [current]
  const needsOlderFile = ([oldest = current]: readonly LogFilePart[], time: number) =>
    oldest.offset === 0 && !reaches(oldest, time)
  const rotated = needsOlderFile(parts, since) ? await listRotated(log, probes.probes) : []
  for (const { path, modified } of rotated) {
    if (parts.length > 1 && !needsOlderFile(parts, needed)) break
    const left = limits.logFiles - sumBy(parts, ({ size }) => size)
    if (left <= 0) return { parts, isCut: true }
    // Only the lines within --since are worth a long wait.
    const part = await readEnough(path, byteLimit, modified > needed ? left : byteLimit, probes)
    if (!part.ok) {
      const { text, hint } = explain(part)
      return {
        parts,
        unread: { text, hint, until: Math.min(modified, parts[0]?.begins ?? modified) },
        isCut: false,
      }
    }
    parts.unshift(part.value)
  }
  return {
    parts,
    isCut: (parts[0]?.offset ?? 0) > 0 || (parts.length > maxRotations && needsOlderFile(parts, needed)),
  }
}

/** Reads the end of a file, and a longer end if that does not reach the requested time or has no line of keepalived. */
async function readEnough(
  path: string,
  min: number,
  max: number,
  probes: NeededProbes,
): Promise<Outcome<LogFilePart>> {
  const { since, needed = Infinity } = probes.request
  const read = (bytes: number) => readPart(path, Math.min(bytes, max), max, probes)
  const isShort = (part: Outcome<LogFilePart>, bytes: number, lacks: (part: LogFilePart) => boolean) =>
    part.ok && part.value.offset > 0 && part.value.limit < Math.min(bytes, max) && lacks(part.value)
  let part = await read(min)
  if (isShort(part, byteLimit, part => !reaches(part, since) || !hasKeepalivedLines(part.lines)))
    part = await read(byteLimit)
  if (isShort(part, limits.logFiles, part => !reaches(part, needed))) part = await read(limits.logFiles)
  if (!part.ok) return part
  const { begins, offset, isReversed, isEmpty, isText } = part.value
  if (isReversed && offset > 0)
    return failure('malformed', `${quote(path)} is long, and begins with its newest line`, [
      fix('Write it with the oldest line first'),
    ])
  if (begins !== undefined || (isEmpty && offset === 0)) return part
  const what = isText ? 'has no line with a date in a known format' : 'is not a text file'
  return failure('malformed', `${quote(path)} ${what}`, useKnownFormat)
}

async function readPart(
  path: string,
  bytes: number,
  max: number,
  { clock, probes, deadline }: NeededProbes,
): Promise<Outcome<LogFilePart>> {
  const packed = max > byteLimit ? limits.logFiles : byteLimit
  const piece = await readPiece(path, { bytes, unpacked: max, packed }, probes, deadline)
  if (!piece.ok) return piece
  const { bytes: content, ...about } = piece.value
  const text = content.toString().replace(/^\ufeff/, '')
  const parsed = parseText(text, clock)
  const times = { ...about, begins: about.offset === 0 ? parsed.begins : undefined, ends: parsed.ends }
  const zoned = findOtherZone(times, clock)
  return success({
    ...correctYears(zoned === undefined ? parsed : parseText(text, zoned), about, clock),
    clock: zoned ?? clock,
    ...about,
    path,
    size: content.length,
    limit: Math.max(bytes, content.length > bytes ? max : 0),
    // journalctl prints this instead of nothing.
    isEmpty: text.replace(/^-- (?:No entries|(?:Logs|Journal) begins? at .{1,100}) --$/gm, '').trim() === '',
    isText: !isBinary(text),
  })
}

function findGap(part: LogFilePart, isCurrent: boolean): LogGap | undefined {
  const { path, unclear, modified, offset, begins } = part
  if (hasOtherMonth(part)) {
    const text = `the last line of ${quote(path)} seems to be months older than the last change of the file`
    return { text, hint: [fix('Write the log with English months or with ISO 8601 times')], until: modified }
  }
  // A piece may begin in the middle of an entry with several rows.
  if (unclear === undefined || (offset > 0 && unclear.until === begins)) return undefined
  return {
    text: `${quote(path)} contains ${count(unclear.count, 'line')} that the check does not understand`,
    hint: useKnownFormat,
    until: unclear.until ?? modified,
    isLast: (isCurrent && unclear.until === undefined) || undefined,
  }
}

/**
 * Returns the start time of the current file if the previous one ended long before, or else 0.
 * The files between them may be elsewhere.
 */
function findBreak(
  { created, modified, begins = modified }: LogFilePart,
  previous: LogFilePart | undefined,
): number {
  const start = Math.min(created ?? begins, begins)
  return previous !== undefined && start - previous.modified > maxPauseMs ? start : 0
}

function reaches({ begins }: LogFilePart, since: number): boolean {
  return begins !== undefined && begins <= since
}

function explain(reason: Failure): Failure {
  return reason.kind === 'denied' ? { ...reason, hint: adviseForFile(reason.hint ?? []) } : reason
}
