import { explainLookalike, quote, toAscii } from '@lvs/plugin/text'
import { type Action, fix, type Hint, runCommand } from '#core/action.ts'
import { finishDrafts } from './drafts.ts'
import { readSavedLines } from './parse-save.ts'
import { listFormat, procFormat, readRows } from './rows.ts'
import type { Table } from './table.ts'
import { TableError } from './table-error.ts'

/** Why a text is not a whole table. */
export interface TableProblem {
  readonly text: string
  /** Counted from 1; undefined if it is about the whole text. */
  readonly line?: number
  readonly hint?: Hint
}

/** A whole table, or its first problem. Half a table would be misleading. */
export type TableReading =
  | { readonly table: Table; readonly problem?: undefined }
  | { readonly table?: undefined; readonly problem: TableProblem }

const commands = { proc: '/proc/net/ip_vs', save: 'ipvsadm -Sn', list: 'ipvsadm -Ln' } as const

/**
 * Reads the IPVS table from the text of `/proc/net/ip_vs`, `ipvsadm -Sn` or `ipvsadm -Ln`, and detects the format.
 * Takes linear time.
 * No format marks its end. So a text that was cut off exactly at the end of a line looks like a shorter table.
 * @param source the format, if it is known: only then can an empty text be an empty table
 */
export function parseTable(text: string, source?: Table['source']): TableReading {
  const position = { line: 0 }
  try {
    return { table: readTable(text.startsWith('\ufeff') ? text.slice(1) : text, source, position) }
  } catch (error) {
    if (!(error instanceof TableError)) throw error
    const line: string = position.line === 0 ? '' : (text.split('\n', position.line).at(-1) ?? '')
    const lookalike: string | undefined = explainLookalike(line)
    if (lookalike !== undefined) return { problem: { text: `the line ${lookalike}`, line: position.line } }
    return { problem: { text: error.message, line: position.line || undefined, hint: error.hint } }
  }
}

function readTable(text: string, expected: Table['source'] | undefined, position: Position): Table {
  if (text.trim() === '') {
    if (expected === 'save') return { source: 'save', services: new Map() }
    throw new TableError('the text is empty: only ipvsadm -Sn shows an empty table like this')
  }
  refuseForeign(text)
  const source = recogniseSource(text)
  if (expected !== undefined && source !== expected) {
    throw new TableError(`this is the output of ${commands[source]}, expected ${commands[expected]}`)
  }
  if (!text.endsWith('\n')) {
    position.line = text.split('\n').length
    throw new TableError(
      'the table ends in the middle of a line: the rest is missing',
      fix('Save the table again. If you have pasted the whole table, add a line break at its end'),
    )
  }
  const lines = eachLine(text, position)
  const drafts =
    source === 'save'
      ? readSavedLines(lines)
      : readRows(lines, source === 'proc' ? procFormat : listFormat, readTitles(lines))
  // Later problems concern the whole text.
  position.line = 0
  return { source, services: finishDrafts(drafts) }
}

/** Longer than any line of a table. */
const lineLimit = 2_000

/** The number of the line that is read. */
interface Position {
  line: number
}

/** The lines of a text that are not empty, one at a time, because the text may be large. */
function* eachLine(text: string, position: Position): Generator<string> {
  for (let from = 0; from < text.length; ) {
    const newline = text.indexOf('\n', from)
    const end = newline < 0 ? text.length : newline
    position.line++
    if (end - from > lineLimit)
      throw new TableError(`the line has ${end - from} characters, but the limit is ${lineLimit}`)
    const line = text.slice(from, text[end - 1] === '\r' ? end - 1 : end)
    if (line.trim() !== '') yield line
    from = end + 1
  }
}

function joinBlanks(text: string): string {
  return text.trim().replace(/\s+/g, ' ')
}

/** The first virtual server in /proc, with all its hexadecimal digits. */
const procRow = /InActConn (?:(?:TCP|UDP|SCTP) (?:[\dA-F]{8}|\[[\da-f:]{39}\]):[\dA-F]{4}|FWM [\dA-F]{8}) /

function recogniseSource(text: string): Table['source'] {
  const start = joinBlanks(text.slice(0, 2_000))
  if (/^(?:IP Virtual Server|Prot LocalAddress:Port)/.test(start)) {
    const head = text.slice(0, 1_000)
    if (head.includes('  -> RemoteAddress:Port Forward Weight')) return 'proc'
    // Only blanks distinguish the titles, and a mail or a web page may have changed them.
    return !/RemoteAddress:Port {11}/.test(head) && procRow.test(start) ? 'proc' : 'list'
  }
  const [, word = ''] = /^(?:[ \t]*(?:#[^\n]*)?\r?\n)*[ \t]*([^\s]{0,40})/.exec(text.slice(0, 100_000)) ?? []
  if (/^(?:-[Aa]|--add-se)/.test(toAscii(word))) return 'save'
  throw new TableError(
    `this text begins with ${quote(text.trimStart().slice(0, 80).split('\n')[0] ?? '')}, expected an IPVS table`,
    fix('Save the table', 'ipvsadm -Sn'),
  )
}

const titles = [
  /^IP Virtual Server version \d+\.\d+\.\d+ \(size=\d+\)$/,
  /^Prot LocalAddress:Port Scheduler Flags$/,
  /^-> RemoteAddress:Port Forward (?:TunnelInfo )?Weight ActiveConn InActConn$/,
]

/** Reads the three title lines of a table. Returns true if it has the column of `--tun-info`. */
function readTitles(lines: Iterator<string>): boolean {
  const found = titles.map(title => {
    const line = lines.next().value ?? ''
    if (title.test(joinBlanks(line))) return line
    throw new TableError(
      `unexpected title ${quote(line)}: this is not the whole table`,
      runCommand('ipvsadm -Ln'),
    )
  })
  return found.join().includes('TunnelInfo')
}

const saveIt = fix('Save the table', 'ipvsadm -Sn')
const listing = /^ +Total Incoming Outgoing|^Timeout \(tcp|^(?:master|backup) sync daemon/m

/** Texts that people save by mistake: a pattern for the beginning, a description, and what to do. */
const shapes: readonly (readonly [RegExp, string, Action])[] = [
  [
    /Can't initialize ipvs: Permission denied|you must be root/,
    'only root can read the table with ipvsadm',
    fix('Copy /proc/net/ip_vs, which every user may read, or run', 'sudo ipvsadm -Sn'),
  ],
  [
    /Can't initialize ipvs|ip_vs: No such file or directory/,
    'the kernel has no IPVS table: the module ip_vs is not loaded',
    runCommand('modprobe ip_vs'),
  ],
  [
    /^(?:[^\n]{0,100}: )?ipvsadm: (?:command )?not found/m,
    'ipvsadm is not installed there',
    fix('Copy /proc/net/ip_vs'),
  ],
  [/^No such service$/m, 'ipvsadm could not find the virtual server that it was asked for', saveIt],
  [/^(?:ipvsadm v\d|Usage:|Try `ipvsadm)/m, 'this is the help of ipvsadm, not an IPVS table', saveIt],
  [/^IPVS connection entries|^Pro FromIP /m, 'this is a list of connections, not an IPVS table', saveIt],
  [listing, 'these are statistics or settings of IPVS, not its table', saveIt],
  [/^\s{0,100}<(?:!doctype|html|\?xml)/i, 'this is a web page, not an IPVS table', saveIt],
  [
    /^\s{0,9}(?:virtual_server|vrrp_instance|global_defs)\b/m,
    'this is a keepalived.conf, not an IPVS table',
    saveIt,
  ],
  [/^(?:\ufffd\ufffd|\ufeff|[\x09-\x7e]\0|\0[\x09-\x7e])/, 'this is UTF-16, not plain text', saveIt],
  [/\0/, 'this is a binary file, not an IPVS table', saveIt],
]

/** Throws an error if the text is clearly not a table. */
function refuseForeign(text: string): void {
  const start = text.slice(0, 2_000)
  // Compiling the patterns takes a millisecond.
  if (start.split('\n', 2)[1]?.startsWith('Prot LocalAddress:Port Scheduler Flags')) return
  const found = shapes.find(([shape]) => shape.test(start))
  if (found !== undefined) throw new TableError(found[1], found[2])
}
