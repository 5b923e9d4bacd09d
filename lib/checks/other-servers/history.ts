/**
 * ldirectord and scripts remove a failed real server from the table, and no file shows that it belongs there. So a director
 * remembers the entries that it has seen, and whether clients have used them.
 */

import { isOfLoopback } from '../../core/address.ts'
import { formatEndpoint } from '../../core/endpoint.ts'
import { formatService } from '../../core/service.ts'
import { formats } from '../../parsers/host/formats.ts'
import { type Connection, formatPlace, parseConnections } from '../../parsers/ipvs/connections.ts'
import { parseRulesFile } from '../../parsers/ipvs/rules-file.ts'
import type { TableServer, TableService } from '../../parsers/ipvs/table.ts'
import { noteGap } from '../../probe/gaps.ts'
import { readKernelFileStart } from '../../probe/host/sources.ts'
import type { Probes } from '../../probe/probes.ts'
import { nameTarget, putServer } from '../ipvs-commands.ts'

/** An entry with all real servers that it has had. */
export interface KnownEntry extends TableService {
  /** When a run has last seen it, in milliseconds since the epoch. */
  readonly seen: number
  readonly isUsed: boolean
  readonly servers: readonly KnownServer[]
}

export interface KnownServer extends TableServer {
  readonly seen: number
}

const file: string = 'ipvs-entries'
const keptMs: number = 30 * 86_400_000
/** A run does not write the file only to renew times that are younger. */
const exactMs: number = 300_000
const mostLines: number = 20_000

/** Each line of the file has the time, `used` or `-`, and a rule of ipvsadm. A damaged file counts as empty. */
async function recallEntries(probes: Probes): Promise<KnownEntry[]> {
  const stored = await probes.recall(file)
  const text: string = stored.ok && !stored.value.isForeign ? stored.value.text : ''
  const lines = [...text.matchAll(/^(\d{1,15}) (used|-) (.*)$/gm)].slice(0, mostLines)
  const { table } = parseRulesFile(lines.map(([, , , rule]) => rule).join('\n'))
  const notes = lines.values().map(([, time, use]) => ({ seen: Number(time), isUsed: use === 'used' }))
  const takeNote = () => notes.next().value ?? { seen: 0, isUsed: false }
  return [...(table?.services.values() ?? [])].map(entry => ({
    ...entry,
    ...takeNote(),
    servers: entry.servers.map(server => ({ ...server, seen: takeNote().seen })),
  }))
}

interface Following {
  readonly now: number
  /** Removes the earlier entries that a file declares today. */
  readonly select?: (earlier: readonly KnownEntry[]) => readonly KnownEntry[]
  /** With false, only the entries that earlier runs have seen count. */
  readonly learns?: boolean
}

/** Joins the entries of the table with the earlier ones, and stores all for the next run. */
export async function followEntries(
  entries: readonly TableService[],
  { now, select = all => all, learns = true }: Following,
  probes: Probes,
): Promise<KnownEntry[]> {
  const earlier: KnownEntry[] = await recallEntries(probes)
  const isFresh = ({ seen }: { readonly seen: number }): boolean => Math.abs(now - seen) < keptMs
  const known = new Map(select(earlier.filter(isFresh)).map(each => [keyOf(each), each]))
  const present: TableService[] = entries.filter(each => learns || known.has(keyOf(each)))
  const doubtful: TableService[] = present.filter(each => !known.get(keyOf(each))?.isUsed)
  const unused: ReadonlySet<TableService> = await selectUnused(doubtful, probes)
  for (const entry of present) {
    const names = new Set(entry.servers.map(nameOf))
    // A fallback server on the loopback leaves when the real servers return.
    const gone = (known.get(keyOf(entry))?.servers ?? []).filter(
      each => isFresh(each) && !names.has(nameOf(each)) && !isOfLoopback(each.address),
    )
    // The kernel changes its order whenever a real server returns.
    const servers: KnownServer[] = [...entry.servers.map(each => ({ ...each, seen: now })), ...gone].toSorted(
      (one, other) => nameOf(one).length - nameOf(other).length || (nameOf(one) < nameOf(other) ? -1 : 1),
    )
    known.set(keyOf(entry), { ...entry, seen: now, isUsed: !unused.has(entry), servers })
  }
  const all: KnownEntry[] = [...known.values()].toSorted((one, other) => (keyOf(one) < keyOf(other) ? -1 : 1))
  const text: string = writeEntries(all)
  const stored = text === writeEntries(earlier) ? undefined : await probes.remember(file, text)
  if (stored?.ok === false) noteGap('real servers that have left the IPVS table', stored, probes)
  return all
}

function keyOf({ service }: TableService): string {
  return formatService(service)
}

function nameOf({ address, port }: TableServer): string {
  return formatEndpoint(address, port)
}

/** The weight of a real server that has left does not matter. */
function writeRules({ service, scheduler, persistence, servers }: KnownEntry): string[] {
  const writeServer = (server: KnownServer): string => {
    const method = server.forward === 'Local' ? 'DR' : server.forward
    return putServer('-a', service, nameOf(server), { method, weight: 0, upper: 0, lower: 0 })
  }
  return [
    `ipvsadm -A ${nameTarget(service)} -s ${scheduler}${persistence ? ' -p' : ''}`,
    ...servers.map(writeServer),
  ]
}

function writeEntries(entries: readonly KnownEntry[]): string {
  const lines: string[] = entries.flatMap(entry => {
    const times: number[] = [entry, ...entry.servers].map(({ seen }) => seen - (seen % exactMs))
    return writeRules(entry).map((rule, at) => `${times[at]} ${entry.isUsed ? 'used' : '-'} ${rule}\n`)
  })
  return lines.slice(0, mostLines).join('')
}

/** About 3,500 connections of IPv4. */
const sampleSize: number = 256 * 1024
/** A client has completed the handshake. */
const opened: ReadonlySet<string> = new Set([
  'ESTABLISHED',
  'FIN_WAIT',
  'TIME_WAIT',
  'CLOSE_WAIT',
  'LAST_ACK',
])

/** The failed requests of the monitoring host leave connections too. So failed ones only count if several clients have them. */
async function selectUnused(entries: readonly TableService[], probes: Probes): Promise<Set<TableService>> {
  const idle: TableService[] = entries.filter(({ servers }) => servers.every(({ active }) => !active))
  if (idle.length === 0) return new Set()
  const list = await readKernelFileStart('/proc/net/ip_vs_conn_sync', sampleSize, formats.connections, probes)
  const all: Connection[] = list.ok ? parseConnections(list.value) : []
  // The connections of a removed real server stay in this list for a while.
  const byService = Map.groupBy(all, ({ virtual }) => `TCP ${formatPlace(virtual)}`)
  const byServer = Map.groupBy(all, ({ server }) => formatPlace(server))
  const isUsed = ({ service, servers }: TableService): boolean => {
    const own: Connection[] =
      service.kind === 'address' && (service.port > 0 || service.protocol !== 'TCP')
        ? (byService.get(formatService(service)) ?? [])
        : servers.flatMap(({ address }) => byServer.get(address) ?? [])
    // The list lacks UDP, and most connections of a busy director.
    if (own.length === 0) return servers.some(({ inactive = 0 }) => inactive > 0)
    return own.some(({ state }) => opened.has(state)) || new Set(own.map(({ client }) => client)).size > 1
  }
  return new Set(idle.filter(each => !isUsed(each)))
}
