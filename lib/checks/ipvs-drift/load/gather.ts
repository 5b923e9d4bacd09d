import { formatService, type ServiceId } from '@lvs/host/addresses'
import { fix } from '@lvs/host/findings'
import { type IpvsTrafficCounters, readServiceCounters, readStatistics } from '@lvs/host/ipvs'
import {
  locateByOptions,
  parseCompleteConfig,
  readLocated,
  type VrrpInstance,
} from '@lvs/host/keepalived-conf'
import { type Interface, readInterfaces, readLocalAddresses, selectLocal } from '@lvs/host/network'
import {
  failure,
  netDirectory,
  noteGap,
  type Outcome,
  type Probes,
  success,
  valueIfOk,
} from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import type { TableFacts } from '#shared/drift/facts.ts'
import { compareFacts } from '../compare-facts.ts'
import type { DriftFacts, LoadFacts } from '../facts.ts'
import { mayRunIpvsadm } from '../inputs/gather/table.ts'
import { type DriftOptions, isSelected, isWholeTable } from '../options.ts'
import { hasLowerLimit } from './thresholds.ts'

/**
 * Reads the traffic counters for --counters. For a lower threshold of connections, it finds out where this host is a standby.
 * Returns undefined if they need nothing but the table.
 */
export async function gatherLoad(
  facts: DriftFacts,
  options: DriftOptions,
  probes: Probes,
  deadline: Deadline,
): Promise<LoadFacts | undefined> {
  if (!options.counters && !hasLowerLimit(options)) return undefined
  // ipvsadm would load a missing module.
  if (!facts.table.ok || facts.table.value.saved || facts.table.value.noModule) return undefined
  const table: TableFacts = facts.table.value
  const services: ServiceId[] = compareFacts(facts)
    .map(({ expected }) => expected.service)
    .filter(service => isSelected(service, options))
  return {
    ...(options.counters && (await readCounters(services, table, options, probes, deadline))),
    ...(hasLowerLimit(options) && { standby: await findStandby(services, table, options, probes, deadline) }),
  }
}

/**
 * Reads the traffic counters. Every user may read the totals of IPVS.
 * Only ipvsadm shows those of each server, and only to root.
 */
async function readCounters(
  services: readonly ServiceId[],
  table: TableFacts,
  options: DriftOptions,
  probes: Probes,
  deadline: Deadline,
): Promise<Pick<LoadFacts, 'total' | 'counters'>> {
  const mayAsk: boolean = options.ipvsadm || (await mayRunIpvsadm({ ...probes, noteGap: undefined }))
  // `isWhole`: the totals of IPVS stand for the selection. If ipvsadm may run, any filter leads to the sum of the selected
  // virtual servers instead, which stays right if the table grows. `enter` is not empty for a table in another namespace.
  const isWhole: boolean = mayAsk
    ? isWholeTable(options) &&
      options.ignore.length === 0 &&
      (table.source === 'proc' || !table.enter?.length)
    : table.services.every(({ service }) => isSelected(service, options))
  const includesIgnored: boolean = !isWhole && !mayAsk && isWholeTable(options)
  const whole: Outcome<IpvsTrafficCounters> | undefined =
    isWhole || includesIgnored ? await readStatistics(table.pid, probes) : undefined
  if (whole?.ok === false) noteGap('the counters of IPVS', whole, probes)
  const total: IpvsTrafficCounters | undefined = valueIfOk(whole)
  if (isWhole && !options['per-service'] && !options['per-real-server']) return { total }
  const denial = `only root may read them${includesIgnored ? ', so the totals include the ignored virtual servers' : ''}`
  const all = mayAsk
    ? await readServiceCounters(table.enter ?? [], probes, deadline)
    : failure('denied', denial, [fix('Run check_ipvs_drift as root, or use --ipvsadm')])
  if (!all.ok) {
    noteGap('the counters of each server', all, probes)
    return { total }
  }
  const counters = services.map(formatService).flatMap(service => {
    const own = all.value.get(service)
    return own === undefined
      ? []
      : { service, traffic: own.traffic, servers: Object.fromEntries(own.servers) }
  })
  return { total, counters }
}

/** The virtual servers whose clients go to another director. */
async function findStandby(
  services: readonly ServiceId[],
  { pid, enter = [] }: TableFacts,
  options: DriftOptions,
  probes: Probes,
  deadline: Deadline,
): Promise<Outcome<string[]>> {
  if (enter.length > 0 && pid === undefined)
    return failure('missing', 'the IPVS table is in another network namespace')
  const local = await readLocalAddresses(netDirectory(pid), probes)
  if (!local.ok) return local
  const vips = (await readInstances(options, probes, deadline)).flatMap(({ vips, interface: own }) =>
    vips.map(({ address, device = own?.value }) => ({ address, device })),
  )
  const isHere: boolean = enter.length === 0
  const read = isHere && vips.length > 0 ? await readInterfaces(probes, deadline) : success([])
  if (!read.ok) return read
  const addresses: string[] = services.flatMap(service => (service.kind === 'address' ? service.address : []))
  const own = new Set([...local.value, ...(isHere ? await selectLocal(addresses, probes) : [])])
  const held = new Map(vips.map(vip => [vip.address, own.has(vip.address) && !isMisplaced(vip, read.value)]))
  // Clients of a firewall mark or of a routed address may arrive through any VIP.
  const holdsAll: boolean = held.values().every(Boolean)
  const isActive = (service: ServiceId): boolean =>
    service.kind === 'fwmark'
      ? holdsAll
      : (held.get(service.address) ?? (holdsAll && own.has(service.address)))
  return success(services.filter(service => !isActive(service)).map(formatService))
}

/** True if a VIP is not on the interface that keepalived would use, as on a standby that is also a real server. */
function isMisplaced(
  { address, device }: { readonly address: string; readonly device: string | undefined },
  interfaces: readonly Interface[],
): boolean {
  return interfaces.some(
    ({ name, addresses }) =>
      name === device && addresses.every(interfaceAddress => interfaceAddress.address !== address),
  )
}

/** Returns the VRRP instances of keepalived.conf. None on a director without keepalived. */
async function readInstances(
  options: DriftOptions,
  probes: Probes,
  deadline: Deadline,
): Promise<readonly VrrpInstance[]> {
  const located = await locateByOptions(options, probes)
  const files = located.ok ? await readLocated(located.value, probes, deadline) : located
  const read = files.ok ? await parseCompleteConfig(files.value) : files
  return read.ok ? read.value.model.instances : []
}
