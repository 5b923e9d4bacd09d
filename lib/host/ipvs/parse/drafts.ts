/** Assembles virtual servers while a parser reads the IPVS table line by line, and infers the address family of firewall marks. */

import { formatEndpoint } from '#addresses/endpoint.ts'
import { formatService } from '#addresses/service.ts'
import type { Table, TableServer, TableService } from './table.ts'
import { TableError } from './table-error.ts'

/** A virtual server whose real servers are still being read. */
export interface ServiceDraft extends Omit<TableService, 'servers' | 'familyAssumed' | 'service'> {
  service: TableService['service']
  /** No line so far shows whether this firewall mark is IPv4 or IPv6. */
  familyUnknown?: boolean
  readonly servers: Map<string, TableServer>
}

export function addServer(draft: ServiceDraft, server: TableServer): void {
  const key = formatEndpoint(server.address, server.port)
  if (draft.servers.has(key)) throw new TableError(`real server ${key} is listed twice`)
  draft.servers.set(key, server)
  // Only a tunnel may lead to the other family (ip_vs_ctl.c). Other real servers have the family of the virtual server.
  if (server.forward === 'TUN') return
  if (draft.familyUnknown === true) draft.service = { ...draft.service, family: server.family }
  draft.familyUnknown = false
  if (server.family === draft.service.family) return
  const families = `is IPv${server.family} but its virtual server is IPv${draft.service.family}`
  throw new TableError(`real server ${key} ${families}, which only a tunnel allows`)
}

/** Returns the finished virtual servers by their keys. A mark whose family no line has shown gets `familyAssumed`. */
export function finishDrafts(drafts: readonly ServiceDraft[]): Table['services'] {
  const certain = drafts.filter(({ familyUnknown }) => familyUnknown !== true)
  const taken = new Set(certain.map(({ service }) => formatService(service)))
  const services = new Map<string, TableService>()
  for (const { familyUnknown, servers, ...draft } of drafts) {
    // The kernel has one virtual server for each mark and family: if IPv4 is taken, this is IPv6.
    const isTaken = familyUnknown === true && taken.has(formatService(draft.service))
    const service = isTaken ? { ...draft.service, family: 6 as const } : draft.service
    const key = formatService(service)
    if (services.has(key)) throw new TableError(`virtual server ${key} is listed twice`)
    taken.add(key)
    const familyAssumed = familyUnknown === true ? true : undefined
    services.set(key, { ...draft, service, familyAssumed, servers: [...servers.values()] })
  }
  return services
}
