/** The IPVS tables of the directors as series for Prometheus. */

import { formatEndpoint } from '../../../core/endpoint.ts'
import type { Cluster } from '../../model/cluster.ts'
import type { MeasuredServer, MeasuredTable, Measurements } from '../measurements.ts'
import { type ClusterSample, listKnown } from './families.ts'

/** A real server of one virtual server on one director. It has up to six series. */
interface Entry {
  readonly service: string
  readonly table: MeasuredTable
  readonly server: MeasuredServer
}

const mostEntries = 5_000

export function listIpvsSamples({ directors }: Cluster, { services }: Measurements): ClusterSample[] {
  const withRoles = new Set(
    directors.flatMap(({ name, instances }) => (instances.or(undefined) === undefined ? [] : name)),
  )
  const tables = services.flatMap(({ key: service, tables }) => tables.map(table => ({ service, table })))
  // A sorry server that waits outside the table is not down.
  const entries = tables.flatMap(each =>
    each.table.servers.flatMap(server => (server.isSorry && !server.isUp ? [] : { ...each, server })),
  )
  const chosen = chooseEntries(entries)
  const omitted = entries.length - chosen.length
  return [
    ...tables.flatMap(({ service, table }) => listTableSamples(service, table, withRoles.has(table.host))),
    ...chosen.flatMap(listServerSamples),
    ...listKnown({}, { lvs_cluster_omitted_real_servers: tables.length > 0 ? omitted : undefined }),
  ]
}

/** A large cluster first loses the entries of its standbys, then those that are up. */
function chooseEntries(all: readonly Entry[]): readonly Entry[] {
  if (all.length <= mostEntries) return all
  const active = all.filter(({ table }) => table.isActive)
  if (active.length <= mostEntries) return active
  return active.filter(({ server }) => !server.isUp).slice(0, mostEntries)
}

function listTableSamples(service: string, table: MeasuredTable, isRoleKnown: boolean): ClusterSample[] {
  const { host, isActive, traffic, servers } = table
  const real = servers.filter(({ isSorry }) => !isSorry)
  const established = servers.flatMap(({ activeConnections }) => activeConnections ?? [])
  return listKnown(
    { host, service },
    {
      lvs_virtual_server_active: isRoleKnown ? isActive : undefined,
      lvs_virtual_server_real_servers: real.length,
      lvs_virtual_server_real_servers_up: real.filter(({ isUp }) => isUp).length,
      lvs_virtual_server_sorry_server_active: servers.find(({ isSorry }) => isSorry)?.isUp,
      lvs_virtual_server_active_connections:
        established.length === 0 ? undefined : established.reduce((sum, each) => sum + each),
      lvs_virtual_server_connections_total: traffic?.connections,
      lvs_virtual_server_incoming_packets_total: traffic?.packetsIn,
      lvs_virtual_server_outgoing_packets_total: traffic?.packetsOut,
      lvs_virtual_server_incoming_bytes_total: traffic?.bytesIn,
      lvs_virtual_server_outgoing_bytes_total: traffic?.bytesOut,
    },
  )
}

function listServerSamples({ service, table: { host }, server }: Entry): ClusterSample[] {
  const { name, address, port, connections, activeConnections } = server
  const isCounted = connections !== undefined && activeConnections !== undefined
  return listKnown(
    { host, service, real_server: name, address: formatEndpoint(address, port) },
    {
      lvs_real_server_up: server.isUp,
      lvs_real_server_weight: server.weight,
      lvs_real_server_configured_weight: server.configuredWeight,
      lvs_real_server_active_connections: activeConnections,
      lvs_real_server_inactive_connections: isCounted ? connections - activeConnections : undefined,
      lvs_real_server_connections_total: server.totalConnections,
    },
  )
}
