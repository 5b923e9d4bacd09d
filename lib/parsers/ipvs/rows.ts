import { quote } from '../../core/text.ts'
import type { Tunnel } from '../../core/tunnel.ts'
import { addServer, type ServiceDraft } from './drafts.ts'
import { type NumericEndpoint, parseDecimal, parseUnsigned } from './field.ts'
import { splitWords } from './lines.ts'
import type { Forward, TableServer } from './table.ts'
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
