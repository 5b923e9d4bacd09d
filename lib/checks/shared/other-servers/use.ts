/** Whether clients use an entry of the IPVS table. Scanners and our own failed requests leave connections too. */

import { formatService } from '#core/service.ts'
import { formats } from '#parsers/host/formats.ts'
import { type Connection, formatPlace, hasHandshake, parseConnections } from '#parsers/ipvs/connections.ts'
import type { TableService } from '#parsers/ipvs/table.ts'
import { readKernelFileStart } from '#probe/host/sources.ts'
import type { Probes } from '#probe/probes.ts'

/** About 3,500 connections of IPv4. */
const sampleSize: number = 256 * 1024
/** So many show use without any handshake. The kernel keeps a half-open connection for a minute. */
const minFailing = { clients: 5, connections: 50 } as const

export async function selectUnused(
  entries: readonly TableService[],
  probes: Probes,
): Promise<Set<TableService>> {
  const doubtful: TableService[] = entries.filter(each => countConnections(each) < minFailing.connections)
  if (doubtful.length === 0) return new Set()
  const list = await readKernelFileStart('/proc/net/ip_vs_conn_sync', sampleSize, formats.connections, probes)
  // The connections of a removed real server stay in this list for a while.
  const all: Connection[] = list.ok ? parseConnections(list.value) : []
  const byService = Map.groupBy(all, ({ virtual }) => `TCP ${formatPlace(virtual)}`)
  const isUsed = (entry: TableService): boolean => {
    const { service, servers } = entry
    // Only a TCP port gets our requests without being declared.
    const isTcpPort: boolean = service.kind === 'address' && service.protocol === 'TCP' && service.port > 0
    if (!isTcpPort || !list.ok) return countConnections(entry) > 0
    const own: Connection[] | undefined = byService.get(formatService(service))
    // The sample lacks most connections of a busy director.
    if (own === undefined) return servers.some(({ inactive = 0 }) => inactive > 0)
    const clients = new Set(own.map(({ client }) => client))
    return own.some(hasHandshake) || clients.size >= minFailing.clients
  }
  return new Set(doubtful.filter(each => !isUsed(each)))
}

function countConnections({ servers }: TableService): number {
  return servers.reduce((sum, { active = 0, inactive = 0 }) => sum + active + inactive, 0)
}
