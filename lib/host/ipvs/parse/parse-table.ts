import { explainLookalike, quote, toAscii } from '@lvs/plugin/text'
import { countBits } from '#addresses/ipv4-number.ts'
import { formatService, type Protocol } from '#addresses/service.ts'
import { type Action, fix, type Hint, runCommand } from '#findings/action.ts'
import type { Tunnel } from '../tunnel.ts'
import { addServer, finishDrafts, type ServiceDraft } from './drafts.ts'
import {
  type NumericEndpoint,
  parseDecimal,
  parseHex,
  parseUnsigned,
  readEndpoint,
  readHexEndpoint,
  readMark,
  readMask,
  refuseName,
  splitWords,
} from './field.ts'
import { correctSaved, readRule } from './rule.ts'
import type { RuleContext } from './rule-values.ts'
import type { Forward, Table, TableServer, TableService } from './table.ts'
import { TableError } from './table-error.ts'

/** Why a text is not a whole table. */
export interface TableProblem {
  readonly text: string
  /** The line number, counted from 1; undefined if the problem concerns the whole text. */
  readonly line?: number
  readonly hint?: Hint
}

/** A whole table, or its first problem. Half a table would be misleading. */
export type TableParseResult =
  | { readonly table: Table; readonly problem?: undefined }
  | { readonly table?: undefined; readonly problem: TableProblem }

const commands = { proc: '/proc/net/ip_vs', save: 'ipvsadm -Sn', list: 'ipvsadm -Ln' } as const

/**
 * Parses the IPVS table from the text of `/proc/net/ip_vs`, `ipvsadm -Sn` or `ipvsadm -Ln` in linear time, and detects the
 * format. No format marks its end, so a text that was cut off exactly at the end of a line looks like a shorter table.
 * `source` is the format, if it is known: only then can an empty text be an empty table.
 */
export function parseTable(text: string, source?: Table['source']): TableParseResult {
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

/** Maximum length of a line. No line of a table is that long. */
const lineLimit = 2_000

/** The number of the line that is read. */
interface Position {
  line: number
}

/** Yields the lines of a text that are not empty, one at a time, because the text may be large. */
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

/** Matches the first virtual server in /proc, with all its hexadecimal digits. */
const procRow = /InActConn (?:(?:TCP|UDP|SCTP) (?:[\dA-F]{8}|\[[\da-f:]{39}\]):[\dA-F]{4}|FWM [\dA-F]{8}) /

function recogniseSource(text: string): Table['source'] {
  const start = joinBlanks(text.slice(0, 2_000))
  if (/^(?:IP Virtual Server|Prot LocalAddress:Port)/.test(start)) {
    const head = text.slice(0, 1_000)
    if (head.includes('  -> RemoteAddress:Port Forward Weight')) return 'proc'
    // Only blanks distinguish the titles, and an e-mail or a web page may have changed them.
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
const commonWrongInputs: readonly (readonly [RegExp, string, Action])[] = [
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
  [/\0/, 'this is a binary file, not an IPVS table', saveIt],
]

/** Throws an error if the text is clearly not a table. */
function refuseForeign(text: string): void {
  const start = text.slice(0, 2_000)
  // A real table skips the patterns, because compiling them takes a millisecond.
  if (start.split('\n', 2)[1]?.startsWith('Prot LocalAddress:Port Scheduler Flags')) return
  const found = commonWrongInputs.find(([shape]) => shape.test(start))
  if (found !== undefined) throw new TableError(found[1], found[2])
}

/**
 * The context for the rules of a saved table.
 * It tolerates mistakes: such a table shows what the kernel has, even if ipvsadm could not load it again.
 */
const ofSavedTable: RuleContext = { findHost: refuseName, findPort: refuseName, refuse: () => undefined }

/** Reads `ipvsadm -Sn`. It does not show connections, and shows `Local` as DR. */
function readSavedLines(lines: Iterable<string>): ServiceDraft[] {
  const drafts = new Map<string, ServiceDraft>()
  for (const line of lines) {
    const rule = /^[ \t]*#/.test(line) ? undefined : readRule(correctSaved(line), ofSavedTable)
    if (rule === undefined) continue
    const { command, entry, server } = rule
    if (entry === undefined || !/^-[Aa]$/.test(command))
      throw new TableError(`a saved table has no ${command}, only -A and -a`)
    const key = formatService(entry.service)
    const draft = drafts.get(key)
    if (server === undefined) {
      if (draft !== undefined) throw new TableError(`virtual server ${key} is listed twice`)
      drafts.set(key, { ...entry, servers: new Map() })
    } else if (draft === undefined) throw new TableError(`no line before this one adds ${key} with -A`)
    else addServer(draft, server)
  }
  return [...drafts.values()]
}

/** The functions that differ between the rows of `/proc/net/ip_vs` and of `ipvsadm -Ln`. */
interface RowFormat {
  /** Reads the row of a virtual server: `TCP`, `UDP`, `SCTP` or `FWM`, its address or mark, and the rest. */
  readService(kind: string, place: string, rest: readonly string[]): ServiceDraft
  readEndpoint(word: string): NumericEndpoint
}

/** Reads the rows below the titles: each virtual server, and below it its real servers. */
function readRows(lines: Iterable<string>, format: RowFormat, hasTunnels: boolean): ServiceDraft[] {
  const drafts: ServiceDraft[] = []
  for (const line of lines) {
    const [kind = '', place = '', ...rest] = splitWords(line)
    if (kind === '->') {
      const draft = drafts.at(-1)
      if (draft === undefined)
        throw new TableError('a real server comes first: the lines before it are missing')
      // The column of --tun-info comes before the weight.
      const columns = hasTunnels ? rest.toSpliced(1, 1) : rest
      const tunnel = hasTunnels ? parseTunnel(rest[1] ?? '') : undefined
      addServer(draft, { ...format.readEndpoint(place), ...readColumns(columns, place), tunnel })
    } else if (['TCP', 'UDP', 'SCTP', 'FWM'].includes(kind)) {
      if (rest.length === 0) throw new TableError(`virtual server ${quote(place)} has no scheduler`)
      drafts.push(format.readService(kind, place, rest))
    } else
      throw new TableError(`unknown line ${quote(line)}, expected TCP, UDP, SCTP, FWM or -> at its beginning`)
  }
  return drafts
}

const checksums: Readonly<Record<string, Tunnel['checksum']>> = { '+c': 'csum', 'r+c': 'remcsum' }

/** `ipip`, `gre:-c`, `gue:6080:r+c` */
function parseTunnel(word: string): Tunnel | undefined {
  const [, type, port, sum = ''] = /^(ipip|gre|gue)(?::(\d{1,5}))?(?::(-c|r?\+c))?$/.exec(word) ?? []
  if (type === undefined) return undefined
  return { type: type as Tunnel['type'], port: Number(port) || undefined, checksum: checksums[sum] }
}

const forwards = new Map<string | undefined, Forward>([
  ['Route', 'DR'],
  ['Masq', 'NAT'],
  ['Tunnel', 'TUN'],
  ['Local', 'Local'],
])

function readColumns(columns: readonly string[], place: string): Omit<TableServer, keyof NumericEndpoint> {
  const refuse = (name: string, word: string | undefined, expected: string) => {
    throw new TableError(`real server ${quote(place)} has ${name} ${quote(word ?? '')}, expected ${expected}`)
  }
  const [method, load, ...counters] = columns
  const forward = forwards.get(method) ?? refuse('forwarding method', method, [...forwards.keys()].join(', '))
  const weight = parseDecimal(load, 2 ** 31 - 1) ?? refuse('weight', load, 'a number')
  const [active, inactive] = counters.map(parseUnsigned)
  if (active === undefined || inactive === undefined || counters.length !== 2) {
    return refuse('connections', counters.join(' '), 'two numbers')
  }
  // In some tables, counters have fallen below zero.
  const count = (value: number) => (value < 2 ** 31 ? value : 0)
  return { forward, weight, active: count(active), inactive: count(inactive) }
}

/**
 * Rows of `ipvsadm -Ln`, as ipvsadm.c of 1.26 to 1.31 writes them. ipvsadm 1.26 shows `ops` and `pe` only if a virtual
 * server is persistent, and SCTP as UDP; its output does not show that it is 1.26.
 */
const listFormat: RowFormat = { readService: readListedService, readEndpoint }

function readListedService(kind: string, place: string, words: readonly string[]): ServiceDraft {
  if (kind !== 'FWM') {
    const service = { kind: 'address', protocol: kind as Protocol, ...readEndpoint(place) } as const
    return { service, ...readSettings(words, service.family), servers: new Map() }
  }
  const family = words[0] === 'IPv6' ? 6 : 4
  const settings = readSettings(family === 6 ? words.slice(1) : words, family)
  return { service: { kind: 'fwmark', family, mark: readMark(place) }, ...settings, servers: new Map() }
}

/** `wlc (sh-port) persistent 60 mask 255.255.255.0 pe sip ops` */
function readSettings([scheduler = '', ...words]: readonly string[], family: 4 | 6) {
  let flags: readonly string[] = []
  let onePacket = false
  let persistence: TableService['persistence']
  for (let at = 0; at < words.length; at++) {
    const word = words[at] ?? ''
    if (word === 'ops') onePacket = true
    else if (word.startsWith('(') && word.endsWith(')')) flags = word.slice(1, -1).split(',')
    else if (word === 'persistent') {
      const timeout = parseDecimal(words[++at], 2 ** 32 - 1)
      if (timeout === undefined)
        throw new TableError(`invalid timeout ${quote(words[at] ?? '')}, expected seconds`)
      persistence = { timeout, granularity: family === 6 ? 128 : 32 }
    } else if (word === 'mask' && persistence !== undefined) {
      persistence = { ...persistence, granularity: readMask(words[++at], family) }
    } else if (word === 'pe') {
      const engine = words[++at]
      if (persistence !== undefined) persistence = { ...persistence, engine }
    } else {
      const expected = '(flags), persistent SECONDS, mask MASK, pe NAME or ops'
      throw new TableError(`unknown flag ${quote(word)}, expected ${expected}`)
    }
  }
  return { scheduler, flags, onePacket, persistence }
}

/**
 * Rows of `/proc/net/ip_vs`, as the kernel's ip_vs_ctl.c writes them: addresses, ports and marks in hexadecimal, persistence
 * timeouts in jiffies. They lack scheduler flags, persistence engines, the family of a firewall mark, and one-packet
 * scheduling of an IPv6 address.
 */
const procFormat: RowFormat = { readService: readProcService, readEndpoint: readHexEndpoint }

function readProcService(
  kind: string,
  place: string,
  [scheduler = '', ...rest]: readonly string[],
): ServiceDraft {
  const onePacket = rest[0] === 'ops'
  const service: ServiceDraft['service'] =
    kind === 'FWM'
      ? { kind: 'fwmark', family: 4, mark: readHexMark(place) }
      : { kind: 'address', protocol: kind as Protocol, ...readHexEndpoint(place) }
  const isAddress6 = service.kind === 'address' && service.family === 6
  const draft = { service, scheduler, onePacket: isAddress6 ? undefined : onePacket, servers: new Map() }
  const flags = onePacket ? rest.slice(1) : rest
  if (flags.length === 0) return { ...draft, familyUnknown: kind === 'FWM' }
  const [word, jiffies, digits] = flags
  const [timeout, mask] = [parseUnsigned(jiffies), parseHex(digits, 8)]
  if (word !== 'persistent' || timeout === undefined || mask === undefined || flags.length !== 3) {
    const expected = 'persistent, jiffies, and a mask in eight hexadecimal digits'
    throw new TableError(`unknown flags ${quote(flags.join(' '))}, expected ${expected}`)
  }
  const family = kind === 'FWM' ? familyOfMask(mask) : service.family
  const granularity = family === 6 ? mask >>> 24 : countBits(mask)
  return { ...draft, service: { ...service, family }, persistence: { timeout, granularity } }
}

function readHexMark(word: string): number {
  const mark = parseHex(word, 8)
  if (mark !== undefined && mark > 0) return mark
  throw new TableError(`invalid firewall mark ${quote(word)}, expected eight hexadecimal digits`)
}

/**
 * Infers the address family of a firewall mark from its persistence mask.
 * For IPv6 the mask is a number of bits, and the kernel swaps its bytes like those of an address: 64 is 40000000.
 * Only 80000000 could also be a netmask. It means 128 bits, because nobody uses `128.0.0.0`.
 */
function familyOfMask(mask: number): 4 | 6 {
  const bits = mask >>> 24
  return (mask & 0xff_ffff) === 0 && bits >= 1 && bits <= 128 ? 6 : 4
}
