/**
 * Saves the IPVS entries that a director has seen, and whether clients have used them. ldirectord and scripts remove a
 * failed real server from the table, and no file shows that it belongs there.
 */

import { formatEndpoint, formatService, isLoopbackAddress } from '@lvs/host/addresses'
import {
  formatHexEndpoint,
  hasHandshake,
  type IpvsConnection,
  parseConnections,
  parseTable,
  type TableServer,
  type TableService,
} from '@lvs/host/ipvs'
import { formats, type Probes, readKernelFileStart } from '@lvs/host/probes'
import { openStored, type StoredFile, storedFiles } from '@lvs/host/state'
import { nameTarget, putServer } from '../ipvs-commands.ts'

/** An IPVS entry with all real servers that it has had. */
export interface SavedIpvsEntry extends TableService {
  /** When a run has last seen it, in milliseconds since the epoch. */
  readonly seen: number
  readonly isUsed: boolean
  readonly servers: readonly SavedRealServer[]
}

export interface SavedRealServer extends TableServer {
  readonly seen: number
}

/** Saved times are rounded down to this many milliseconds, so that not every run rewrites the file. */
const exactMs: number = 300_000
const maxLines: number = 20_000

/**
 * Loads the saved entries. Each line of the file has the time, `used` or `-`, and a rule of ipvsadm.
 * Each user has a separate file, so a manual run never replaces the data of the agent.
 */
async function loadEntries(file: StoredFile<string>): Promise<SavedIpvsEntry[]> {
  const text: string | undefined = await file.load()
  if (text === undefined) return []
  const lines = [...text.matchAll(/^(\d{1,15}) (used|-) ipvsadm (.*\n)/gm)].slice(0, maxLines)
  const { table } = parseTable(lines.map(([, , , rule]) => rule).join(''), 'save')
  if (table === undefined || lines.map(([line]) => line).join('') !== text) {
    await file.discard()
    return []
  }
  const notes = lines.values().map(([, time, use]) => ({ seen: Number(time), isUsed: use === 'used' }))
  const takeNote = () => notes.next().value ?? { seen: 0, isUsed: false }
  return [...table.services.values()].map(entry => ({
    ...entry,
    ...takeNote(),
    servers: entry.servers.map(server => ({ ...server, seen: takeNote().seen })),
  }))
}

interface EntryTrackingOptions {
  readonly now: number
  /** Removes the earlier entries that a file declares today. */
  readonly select?: (earlier: readonly SavedIpvsEntry[]) => readonly SavedIpvsEntry[]
  /** With false, only the entries that earlier runs have seen count. */
  readonly learns?: boolean
}

/**
 * Merges the entries of the table with the saved ones, and saves all for the next run. In the result, `seen` equals `now` for
 * what is still in the table. `path` is that of the stored file. It is only certain to be set if something has left the table.
 */
export async function trackIpvsEntries(
  entries: readonly TableService[],
  { now, select = all => all, learns = true }: EntryTrackingOptions,
  probes: Probes,
): Promise<{ readonly entries: SavedIpvsEntry[]; readonly path: string | undefined }> {
  const file: StoredFile<string> = openStored(storedFiles.ipvsEntries, '', probes)
  const earlier: SavedIpvsEntry[] = await loadEntries(file)
  const isFresh = ({ seen }: { readonly seen: number }): boolean => file.isFresh(seen, now)
  const known = new Map(select(earlier.filter(isFresh)).map(entry => [keyOf(entry), entry]))
  const present: TableService[] = entries.filter(entry => learns || known.has(keyOf(entry)))
  const doubtful: TableService[] = present.filter(service => !known.get(keyOf(service))?.isUsed)
  const unused: ReadonlySet<TableService> = await selectUnused(doubtful, probes)
  for (const entry of present) {
    const names = new Set(entry.servers.map(nameOf))
    // A fallback server on the loopback leaves when the real servers return.
    const gone = (known.get(keyOf(entry))?.servers ?? []).filter(
      server => isFresh(server) && !names.has(nameOf(server)) && !isLoopbackAddress(server.address),
    )
    // The kernel changes its order whenever a real server returns.
    const servers: SavedRealServer[] = [
      ...entry.servers.map(server => ({ ...server, seen: now })),
      ...gone,
    ].toSorted(
      (one, other) => nameOf(one).length - nameOf(other).length || (nameOf(one) < nameOf(other) ? -1 : 1),
    )
    known.set(keyOf(entry), { ...entry, seen: now, isUsed: !unused.has(entry), servers })
  }
  const all: SavedIpvsEntry[] = [...known.values()].toSorted((one, other) =>
    keyOf(one) < keyOf(other) ? -1 : 1,
  )
  const text: string = writeEntries(all)
  const hasLost: boolean = all.some(entry => [entry, ...entry.servers].some(({ seen }) => seen !== now))
  if (hasLost || text !== writeEntries(earlier)) await file.save(text)
  return { entries: all, path: file.path }
}

function keyOf({ service }: TableService): string {
  return formatService(service)
}

function nameOf({ address, port }: TableServer): string {
  return formatEndpoint(address, port)
}

/** Formats an entry as ipvsadm commands. All weights are 0, because the weight of a real server that has left does not matter. */
function writeRules({ service, scheduler, persistence, servers }: SavedIpvsEntry): string[] {
  const writeServer = (server: SavedRealServer): string => {
    const method = server.forward === 'Local' ? 'DR' : server.forward
    return putServer('-a', service, nameOf(server), { method, weight: 0, upper: 0, lower: 0 })
  }
  return [
    `ipvsadm -A ${nameTarget(service)} -s ${scheduler}${persistence ? ' -p' : ''}`,
    ...servers.map(writeServer),
  ]
}

function writeEntries(entries: readonly SavedIpvsEntry[]): string {
  const lines: string[] = entries.flatMap(entry => {
    const times: number[] = [entry, ...entry.servers].map(({ seen }) => seen - (seen % exactMs))
    return writeRules(entry).map((rule, at) => `${times[at]} ${entry.isUsed ? 'used' : '-'} ${rule}\n`)
  })
  return lines.slice(0, maxLines).join('')
}

/** The bytes that are read of the connection list: about 3,500 connections of IPv4. */
const sampleSize: number = 256 * 1024
/**
 * With this many clients or connections, an entry counts as used even without a completed handshake.
 * The kernel keeps a half-open connection for a minute.
 */
const minFailing = { clients: 5, connections: 50 } as const

/**
 * Returns the entries of the IPVS table that no clients use.
 * A few connections prove nothing, because scanners and failed test requests leave connections too.
 */
async function selectUnused(entries: readonly TableService[], probes: Probes): Promise<Set<TableService>> {
  const doubtful: TableService[] = entries.filter(entry => countConnections(entry) < minFailing.connections)
  if (doubtful.length === 0) return new Set()
  const list = await readKernelFileStart('/proc/net/ip_vs_conn_sync', sampleSize, formats.connections, probes)
  // The connections of a removed real server stay in this list for a while.
  const all: IpvsConnection[] = list.ok ? parseConnections(list.value) : []
  const byService = Map.groupBy(all, ({ virtual }) => `TCP ${formatHexEndpoint(virtual)}`)
  const isUsed = (entry: TableService): boolean => {
    const { service, servers } = entry
    // Test requests only go to an undeclared entry if it is a TCP port. For any other entry, each connection is a client.
    const isTcpPort: boolean = service.kind === 'address' && service.protocol === 'TCP' && service.port > 0
    if (!isTcpPort || !list.ok) return countConnections(entry) > 0
    const connections: IpvsConnection[] | undefined = byService.get(formatService(service))
    // The sample lacks most connections of a busy director.
    if (connections === undefined) return servers.some(({ inactive = 0 }) => inactive > 0)
    const clients = new Set(connections.map(({ client }) => client))
    return connections.some(hasHandshake) || clients.size >= minFailing.clients
  }
  return new Set(doubtful.filter(service => !isUsed(service)))
}

function countConnections({ servers }: TableService): number {
  return servers.reduce((sum, { active = 0, inactive = 0 }) => sum + active + inactive, 0)
}
