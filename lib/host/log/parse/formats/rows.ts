import type { LogClock } from '../clock.ts'
import { type RawLogEntry, withoutColours } from './entry.ts'
import { type LogFields, readFields, readJsonFields } from './fields.ts'
import { readStamp } from './stamp.ts'
import { readTextLine, skimLine } from './text-line.ts'

/** Maximum length of a line; the rest is not read. Structured data may precede the message. */
const maxLineLength = 8_000
/** Maximum length of a JSON entry. Docker splits its lines at 16 KiB. */
const maxJsonLength = 100_000
const maxRowsOfEntry = 500

/** The first row of an entry of `journalctl -o verbose`, and of `-o export`. */
const verboseStart = / \[s=[\da-f]{32};\S{1,200}\]$/
const exportStart = /^__(?:CURSOR|REALTIME_TIMESTAMP)=/
/** A row as Kubernetes and podman log it. `F` ends a line. `P` is a part, which the next row of that stream continues. */
const criPart = /^\S{20,40} (stdout|stderr) ([FP]) /

/**
 * Splits a log into its entries. Each entry may have another format, because people change the format of a log.
 * With `skims`, only the time of the usual lines of other programs is parsed.
 */
export function* readRows(text: string, clock: LogClock, skims: boolean): Generator<RawLogEntry> {
  // A crash or a rotation with copytruncate leaves zeros in a file.
  const rows = withoutColours(text.replace(/\0+/g, '')).split(text.includes('\r') ? /[\r\n]+/ : '\n')
  for (let at = 0; at < rows.length; ) {
    const first = rows[at] ?? ''
    const skimmed = skims ? skimLine(first, clock) : undefined
    const block = skimmed === undefined ? findBlock(rows, at) : undefined
    at += block?.length ?? 1
    if (block !== undefined) yield readBlock(block, clock)
    else if (first.trim() !== '') yield { raw: first, entry: skimmed ?? readRow(first, clock) }
  }
}

/** True if the text has entries of several rows, so that a search cannot read each row alone. */
export function hasBlocks(text: string): boolean {
  return /^(?:\{\r?$|__CURSOR=| {4}MESSAGE=)/m.test(text)
}

function readRow(row: string, clock: LogClock): RawLogEntry['entry'] {
  // journalctl puts a word before each object with json-sse, and a separator with json-seq.
  const json = /^(?:data: |\W)?\{/.exec(row)
  if (json === null) return readTextLine(row.slice(0, maxLineLength), clock)
  const fields = row.length > maxJsonLength ? undefined : readJsonFields(row.slice(json[0].length - 1))
  return fields && readFields(fields, clock)
}

/** Returns the rows of the entry that begins at `start`, if it has several. */
function findBlock(rows: readonly string[], start: number): readonly string[] | undefined {
  const first = rows[start] ?? ''
  const takeWhile = (belongs: (row: string, before: string) => boolean) => {
    const last = Math.min(rows.length, start + maxRowsOfEntry)
    let end = start + 1
    while (end < last && belongs(rows[end] ?? '', rows[end - 1] ?? '')) end++
    return rows.slice(start, end)
  }
  if (first === '{') return takeWhile((row, before) => before !== '}' && /^[\s}]/.test(row))
  if (exportStart.test(first)) return takeWhile(row => row !== '' && !row.startsWith('__CURSOR='))
  if (first.endsWith(']') && verboseStart.test(first.slice(-300)))
    return takeWhile(row => row.startsWith('    '))
  const [, stream, part] = criPart.exec(first) ?? []
  if (part !== 'P') return undefined
  return takeWhile((row, before) => criPart.exec(before)?.[2] === 'P' && criPart.exec(row)?.[1] === stream)
}

function readBlock(rows: readonly string[], clock: LogClock): RawLogEntry {
  const [first = '', ...others] = rows
  if (criPart.test(first)) {
    const raw = first + others.map(row => row.replace(criPart, '')).join('')
    return { raw, entry: readRow(raw, clock) }
  }
  const raw = rows.join('\n')
  if (raw.length > maxJsonLength) return { raw, entry: undefined }
  const fields = first === '{' ? readJsonFields(raw) : readAssignments(rows)
  return { raw, entry: fields && readFields(fields, clock, readStamp(first, clock)?.time) }
}

/** Parses rows such as `MESSAGE=text`. Returns undefined if they belong to two entries. */
function readAssignments(rows: readonly string[]): LogFields | undefined {
  const fields = new Map<string, string>()
  for (const row of rows) {
    const [start, name] = /^(?: {4})?([A-Z_\d]{1,64})=/.exec(row) ?? []
    if (start === undefined || name === undefined) continue
    if (name === 'MESSAGE' && fields.has('message')) return undefined
    fields.set(name.toLowerCase(), row.slice(start.length))
  }
  return fields
}
