/** Compares two configurations by the VIPs and IPVS entries that they put into the kernel. */

import { formatService, type ServiceId, vipsOf } from '@lvs/host/addresses'
import { readProcTable, toModel, toVirtualServer } from '@lvs/host/ipvs'
import { keepFirst, type Model } from '@lvs/host/keepalived-conf'
import { readLocalAddresses } from '@lvs/host/network'
import { netDirectory, type Probes, valueIfOk } from '@lvs/host/probes'
import { listExpected } from '../drift/expected.ts'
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
