import { quote } from '@lvs/plugin/text'
import type { Protocol } from '#core/service.ts'
import type { Tunnel } from '#core/tunnel.ts'
import { addServer, type ServiceDraft } from './drafts.ts'
import {
  countBits,
  type NumericEndpoint,
  parseDecimal,
  parseHex,
  parseUnsigned,
  readEndpoint,
  readHexEndpoint,
  readMark,
  readMask,
  splitWords,
} from './field.ts'
import type { Forward, TableServer, TableService } from './table.ts'
import { TableError } from './table-error.ts'

/** The functions that differ between the rows of `/proc/net/ip_vs` and of `ipvsadm -Ln`. */
export interface RowFormat {
  /** Reads the row of a virtual server: `TCP`, `UDP`, `SCTP` or `FWM`, its address or mark, and the rest. */
  readService(kind: string, place: string, rest: readonly string[]): ServiceDraft
  readEndpoint(word: string): NumericEndpoint
}

/** Reads the rows below the titles: each virtual server, and below it its real servers. */
export function readRows(lines: Iterable<string>, format: RowFormat, hasTunnels: boolean): ServiceDraft[] {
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
export const listFormat: RowFormat = { readService: readListedService, readEndpoint }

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
export const procFormat: RowFormat = { readService: readProcService, readEndpoint: readHexEndpoint }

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
 * For IPv6 the mask is a number of bits, and the kernel swaps its bytes like those of an address: 64 is 40000000.
 * Only 80000000 could also be a netmask. It means 128 bits, because nobody uses `128.0.0.0`.
 */
function familyOfMask(mask: number): 4 | 6 {
  const bits = mask >>> 24
  return (mask & 0xff_ffff) === 0 && bits >= 1 && bits <= 128 ? 6 : 4
}
