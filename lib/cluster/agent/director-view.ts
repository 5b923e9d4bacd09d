/**
 * Builds the parts of a host's view that only a director has: its VRRP instances, addresses, interfaces and IPVS table.
 * `running.network === 'other'`: keepalived runs in another network namespace, so /proc/net does not show its addresses.
 */

import {
  compareFacts,
  type DirectorFacts,
  type DriftFacts,
  type LocalDirectorFacts,
  listSources,
  locateVips,
} from '@lvs/checks/facts'
import type { DirectorOptions } from '@lvs/checks/options'
import { addressesOf, familyOf, formatService, networkOf, vipsOf } from '@lvs/host/addresses'
import { undefinedIfEmpty } from '@lvs/host/data'
import { readLocalAddresses, readSetting } from '@lvs/host/network'
import { type Outcome, type Probes, valueIfOk } from '@lvs/host/probes'
import type { Link, TableRow } from '@lvs/host/simulation'
import type { AdvertFilter, HostView, Instance } from '#wire/answer.ts'
import { findElectionStates } from './election-state.ts'
import { describePast } from './instance-past.ts'
import type { CheckRun, Context } from './run-check.ts'

const maxAddresses = 500

const maxMacs = 100

/**
 * Lists the addresses, routes and MACs of this director.
 * It sends all addresses except the VIPs of VRRP, because only the monitoring host knows which of them are floating.
 */
export async function describeAddresses(
  { expected, network, keepalived, ownVips }: LocalDirectorFacts,
  { probes }: Context,
): Promise<Pick<HostView, 'addresses' | 'ownVips' | 'routed' | 'macs'>> {
  if (!expected.ok || !network.ok || valueIfOk(keepalived)?.running?.network === 'other') return {}
  const vips = new Set(vipsOf(expected.value.instances))
  const all = await readLocalAddresses('/proc/net', probes)
  const own = all.ok ? all.value.filter(each => !vips.has(each) && !each.startsWith('fe80:')) : undefined
  return {
    addresses: own !== undefined && own.length <= maxAddresses ? own : undefined,
    ownVips: ownVips?.held.slice(0, maxAddresses),
    routed: network.value.routed?.slice(0, maxAddresses),
    macs: network.value.macs?.slice(0, maxMacs),
  }
}

/** Returns the senders whose adverts the firewall would drop. It needs the options of the check that has gathered these facts. */
export async function findAdvertFilter(
  director: LocalDirectorFacts | undefined,
  checked: readonly CheckRun[],
): Promise<AdvertFilter | undefined> {
  if (director?.packetFilter?.senders === undefined) return undefined
  const { options } =
    checked.find(({ facts }) => (facts as DirectorFacts | undefined)?.local === director) ?? {}
  return (await import('./advert-filter.ts')).describeAdvertFilter(director, options as DirectorOptions)
}

/** Returns the instances whose vmac (`ownInterface`) may send IGMP, or undefined without a vmac. */
export async function findIgmpSenders(
  director: LocalDirectorFacts | undefined,
): Promise<string[] | undefined> {
  if (
    !director?.expected.ok ||
    !director.expected.value.instances.some(instance => instance.ownInterface !== undefined)
  )
    return undefined
  return (await import('./vmac-igmp.ts')).listIgmpSenders(director)
}

/**
 * Returns the addresses that were added or removed while the checks ran.
 * Without this, a failover would look as if two directors had a VIP, or none.
 */
export async function findMoved(
  { network, keepalived }: LocalDirectorFacts,
  before: Outcome<readonly string[]>,
  { probes }: Context,
): Promise<ReadonlySet<string>> {
  if (!network.ok || valueIfOk(keepalived)?.running?.network === 'other') return new Set()
  const held = new Set(addressesOf(network.value.holdings))
  const now = await readLocalAddresses('/proc/net', probes)
  if (!now.ok || !before.ok) return new Set()
  // /proc also lists local routes, which `held` lacks. So an address only counts as arrived if it is new in /proc.
  const arrived = new Set(now.value).difference(new Set(before.value)).difference(held)
  return held.difference(new Set(now.value)).union(arrived)
}

/** Returns the role and the VIPs of each VRRP instance. `moved` are the addresses that came or went since the check read them. */
export function listInstances(facts: LocalDirectorFacts, moved: ReadonlySet<string>): Instance[] | undefined {
  const { expected, network, keepalived, log } = facts
  if (!expected.ok || !network.ok) return undefined
  const isStopped = keepalived.ok && keepalived.value.running === undefined
  const logged = new Map(
    log?.ok === true ? log.value.instances.map(instance => [instance.instance, instance.last?.to]) : [],
  )
  const electionStates = findElectionStates(facts)
  return expected.value.instances.map(instance => {
    const places = locateVips(instance, network.value.holdings)
    const [held = [], notHeld = []] = [true, false].map(isHeld =>
      places.flatMap(({ vip, holding }) =>
        // A VIP that has moved since the check is in the opposite state.
        ((holding !== undefined) !== moved.has(vip.address)) === isHeld ? vip.address : [],
      ),
    )
    const loggedRole = logged.get(instance.name)
    const byVips = held.length > 0 ? 'MASTER' : notHeld.length > 0 ? 'BACKUP' : 'unknown'
    // The VIPs do not show FAULT, nor the role if only some of them are here.
    const needsLog =
      (loggedRole === 'FAULT' && held.length === 0) ||
      byVips === 'unknown' ||
      (held.length > 0 && notHeld.length > 0)
    return {
      name: instance.name,
      role: isStopped ? 'stopped' : needsLog ? (loggedRole ?? byVips) : byVips,
      held,
      notHeld,
      isJustTaken: held.some(vip => moved.has(vip)) || undefined,
      // `group` is the multicast address of the adverts. Unicast has none.
      sources: instance.group === undefined ? undefined : listSources(instance, network.value),
      standing: electionStates.get(instance.name),
      past: describePast(instance.name, facts),
    }
  })
}

export function listRows(facts: DriftFacts): TableRow[] | undefined {
  const { table } = facts
  if (!table.ok) return undefined
  const sorry = new Set(
    compareFacts(facts).flatMap(({ twin, found }) => (twin === 'sorry server' ? found?.service : [])),
  )
  return table.value.services.map(({ service, scheduler, servers }) => ({
    key: formatService(service),
    scheduler,
    // The sorry server is active, in an entry that looks like that of a real server.
    ...(sorry.has(service) && { hasSorryTwin: true }),
    servers: servers.map(({ address, port, forward, weight, active = 0, inactive = 0 }) => [
      address,
      port,
      forward,
      weight,
      active + inactive,
    ]),
  }))
}

/** Limits for `describeLinks`. */
const max = { links: 100, addresses: 200 }

/**
 * Lists the interfaces that have IPv4 VIPs with a subnet, and the settings that decide whether the kernel removes several
 * VIPs together. No check needs them, so a failure only leaves them unknown.
 */
export async function describeLinks(
  { expected, network }: LocalDirectorFacts,
  probes: Probes,
): Promise<Link[] | undefined> {
  if (!expected.ok || !network.ok) return undefined
  const hasSubnet = ({ address, prefix = 32 }: { address: string; prefix?: number | undefined }) =>
    familyOf(address) === 4 && prefix < 32
  const used = new Set(
    expected.value.instances.flatMap(instance =>
      instance.vips.filter(hasSubnet).map(vip => vip.device ?? instance.interface),
    ),
  )
  const held = Map.groupBy(network.value.holdings.filter(hasSubnet), holding => holding.interface)
  const links: Link[] = []
  for (const { name: device, addresses: own } of network.value.interfaces) {
    if (own === undefined || !used.has(device)) continue
    // The kernel lists the primary address of a subnet before the others.
    const firsts = Map.groupBy(held.get(device) ?? [], ({ address, prefix = 32 }) =>
      networkOf(address, prefix),
    )
    const addresses = [...own.filter(hasSubnet), ...firsts.values().flatMap(same => same.slice(0, 1))]
    if (addresses.length > max.addresses || links.length === max.links) continue
    const setting = await readSetting(device, 'promote_secondaries', { readFile: probes.readFile })
    links.push({
      device,
      addresses: addresses.map(({ address, prefix = 32 }) => [address, prefix]),
      promotes: setting.ok ? setting.value.all + setting.value.own > 0 : undefined,
    })
  }
  return undefinedIfEmpty(links)
}
