/** Compares two configurations by the VIPs and IPVS entries that they put into the kernel. */

import { vipsOf } from '#core/address.ts'
import { formatService, type ServiceId } from '#core/service.ts'
import { listExpected } from '#ipvs-drift/compare/expected.ts'
import { toModel, toVirtualServer } from '#parsers/ipvs/virtual-servers.ts'
import { keepFirst } from '#parsers/keepalived/merge.ts'
import type { Model } from '#parsers/keepalived/model.ts'
import { readProcTable } from '#probe/host/ipvs.ts'
import { readLocalAddresses } from '#probe/host/local-addresses.ts'
import { netDirectory } from '#probe/host/sources.ts'
import { valueIfOk } from '#probe/outcome.ts'
import type { Probes } from '#probe/probes.ts'
import { addService, putServer } from '../ipvs-commands.ts'

/** Each VIP, and the ipvsadm command for each IPVS entry, with its virtual server. */
type KernelEntries = ReadonlyMap<string, ServiceId | undefined>

/** What an edit adds to the kernel, and removes from it. A changed entry is in both. */
export interface EntryChanges {
  readonly added: ReadonlySet<string>
  readonly removed: ReadonlySet<string>
  /** The virtual servers that change. */
  readonly services: readonly ServiceId[]
}

export function compareEntries(loaded: Model, edited: Model): EntryChanges {
  const [before, after] = [listEntries(loaded), listEntries(edited)]
  const added: Set<string> = new Set(after.keys()).difference(before)
  const removed: Set<string> = new Set(before.keys()).difference(after)
  const services = [...added, ...removed].flatMap(entry => after.get(entry) ?? before.get(entry) ?? [])
  return { added, removed, services: keepFirst(services, formatService) }
}

/** Reads the addresses and IPVS entries in the network namespace of a process. */
export async function readEntries(pid: number, probes: Pick<Probes, 'readFile'>): Promise<Set<string>> {
  const [found, addresses] = await Promise.all([
    readProcTable(pid, probes),
    readLocalAddresses(netDirectory(pid), probes),
  ])
  const services = found.ok && found.value !== 'no-module' ? [...found.value.table.services.values()] : []
  const table: Model = toModel(services.map(entry => toVirtualServer(entry, 'rules file', '')))
  return new Set([...listEntries(table).keys(), ...(valueIfOk(addresses) ?? [])])
}

function listEntries(model: Model): KernelEntries {
  const entries = new Map<string, ServiceId | undefined>(vipsOf(model.instances).map(vip => [vip, undefined]))
  for (const { service, block, servers, sorry } of listExpected({ ...model, syncDaemon: undefined })
    .services) {
    entries.set(addService(service, block), service)
    for (const { name, real } of sorry === undefined ? servers : [...servers, sorry])
      entries.set(putServer('-a', service, name, real), service)
  }
  return entries
}
