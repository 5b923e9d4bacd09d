import { familyOf } from '@lvs/host/addresses'
import { inspect } from '@lvs/host/findings'
import { findSyncDaemons, readProcTable, readStatistics, type SyncRole, type Table } from '@lvs/host/ipvs'
import { readSysctl } from '@lvs/host/network'
import {
  failure,
  formats,
  netDirectory,
  type Outcome,
  type Probes,
  readKernelFile,
  success,
} from '@lvs/host/probes'
import { quoteWord } from '@lvs/plugin/text'
import { sumBy } from 'es-toolkit/math'
import { readConntrack } from '#shared/kernel/gather.ts'
import type { TableLocation } from '../daemon/gather/namespace.ts'
import type { ExpectedFacts } from '../facts.ts'
import { countServers } from '../sentences.ts'
import type { IpvsFacts, SettingsFacts } from './facts.ts'

const maxSocketTableBytes = 64 * 1024 * 1024

/**
 * Reads the IPVS table. Only the summary in `ipvs` goes into the facts, because the table itself is too long.
 * @param place a pid in its network namespace; undefined for that of the check; `unseen` if no process is in `namespace`
 */
export async function gatherTable(
  place: TableLocation,
  namespace: string | undefined,
  probes: Probes,
): Promise<{ readonly ipvs: Outcome<IpvsFacts>; readonly table?: Table }> {
  const pid = place === 'unseen' ? undefined : place
  const table = await readProcTable(pid, probes)
  if (!table.ok) return { ipvs: table }
  if (place === 'unseen' && table.value !== 'no-module') {
    const text = `it is in the network namespace ${namespace} (net_namespace_ipvs)`
    const hint = [inspect('Run the check there', `ip netns exec ${quoteWord(namespace)} check_lvs_director`)]
    return { ipvs: failure('denied', text, hint) }
  }
  const path = `${netDirectory(pid)}/ip_vs`
  if (table.value === 'no-module') {
    return { ipvs: success({ from: path, noModule: true, services: 0, destinations: 0 }) }
  }
  const services = [...table.value.table.services.values()]
  const ipvs = success({
    from: path,
    noModule: false,
    services: services.length,
    destinations: sumBy(services, service => service.servers.length),
    traffic: await readStatistics(pid, probes),
  })
  return { ipvs, table: table.value.table }
}

/** Finds the running sync daemons (master, backup) by their UDP sockets. Group and port default to those of the kernel. */
export async function gatherSyncDaemons(
  { group = '224.0.0.81', port = 8848 }: NonNullable<ExpectedFacts['syncDaemon']>,
  pid: number | undefined,
  probes: Probes,
): Promise<Outcome<readonly SyncRole[]>> {
  const net = netDirectory(pid)
  const path = `${net}/${familyOf(group) === 6 ? 'udp6' : 'udp'}`
  const content = await readKernelFile(path, maxSocketTableBytes, formats.sockets, probes)
  return content.ok ? success(findSyncDaemons(content.value, group, port)) : content
}

/** Reads only the settings that matter for this configuration. */
export async function gatherSettings(
  expected: ExpectedFacts | undefined,
  place: TableLocation,
  probes: Probes,
): Promise<SettingsFacts> {
  // /proc/sys/net always shows the network namespace of the reader.
  if (place !== undefined) return { elsewhere: true }
  const readIfAny = async (number: number | undefined, ...words: readonly string[]) =>
    (number ?? 0) > 0 ? readSysctl(['net', ...words], probes) : undefined
  const conntrack = await readConntrack(probes)
  return {
    forward4: await readIfAny(expected?.natServers[4], 'ipv4', 'ip_forward'),
    forward6: await readIfAny(expected?.natServers[6], 'ipv6', 'conf', 'all', 'forwarding'),
    expireNodest: await readIfAny(countServers(expected), 'ipv4', 'vs', 'expire_nodest_conn'),
    expireQuiescent: await readIfAny(expected?.lingering?.length, 'ipv4', 'vs', 'expire_quiescent_template'),
    conntrackCount: conntrack?.count,
    conntrackMax: conntrack?.max,
  }
}
