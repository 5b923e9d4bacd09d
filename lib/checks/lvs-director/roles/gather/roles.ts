/** Collects the facts that show the roles of a director: where its VIPs are, the state of its interfaces, and its sync daemons. */

import { ownAddressesOf, vipsOf } from '@lvs/host/addresses'
import { groupAlike } from '@lvs/host/data'
import { listNeededVips, listVipsWithoutVrrp, type Model } from '@lvs/host/keepalived-conf'
import {
  type Interface,
  isLoopback,
  isRunning,
  listBonded,
  ownMacsOf,
  readDevices,
  readInterfaces,
  readLocalAddresses,
  readRoute,
  selectLocal,
  selectRouted,
} from '@lvs/host/network'
import { type Outcome, type Probes, success } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import { readSettled } from '#shared/read-settled.ts'
import type { TableLocation } from '../../daemon/gather/namespace.ts'
import type {
  ExpectedFacts,
  ExpectedInstance,
  HeldVip,
  InterfaceFacts,
  LocalDirectorFacts,
  NetworkFacts,
} from '../../facts.ts'
import { gatherSyncDaemons } from '../../ipvs/gather.ts'
import type { ListedServer } from '../../path/facts.ts'
import { findIpv6Losses, findMisplacedVips } from '../../path/gather/ipv6.ts'
import { findOffLink } from '../../path/gather/off-link.ts'
import { findLocalServers } from '../../path/gather/real-servers.ts'
import type { MissingVip, OwnVips } from '../facts.ts'
import { isChangingRole, locateVips, roleOf } from '../vip-locations.ts'

/** Milliseconds until a failover is complete. */
const failoverSettleMs = 1_000

/**
 * Reads where the VIPs are, and then which sync daemons run. If the two do not fit, there may have been a failover in between:
 * both are read again.
 * `vrrp` and `table` are pids in the network namespaces of VRRP and IPVS; undefined for that of the check.
 */
export async function gatherRoles(
  expected: ExpectedFacts | undefined,
  vrrp: number | undefined,
  table: TableLocation,
  probes: Probes,
  deadline: Deadline,
): Promise<Pick<LocalDirectorFacts, 'network' | 'syncDaemons'>> {
  const read = async () => {
    const network = await gatherNetwork(expected ?? { instances: [] }, vrrp, probes, deadline)
    const daemon = expected?.syncDaemon
    if (daemon === undefined || table === 'unseen') return { network }
    return { network, syncDaemons: await gatherSyncDaemons(daemon, table, probes) }
  }
  return readSettled(read, first => !doRolesFit(expected, first), failoverSettleMs, deadline)
}

function doRolesFit(
  expected: ExpectedFacts | undefined,
  { network, syncDaemons }: Pick<LocalDirectorFacts, 'network' | 'syncDaemons'>,
): boolean {
  const leading = expected?.instances.find(({ name }) => name === expected.syncDaemon?.instance)
  if (leading === undefined || !network.ok || syncDaemons?.ok !== true) return true
  const role = roleOf(locateVips(leading, network.value.holdings))
  if (role !== 'MASTER' && role !== 'BACKUP') return true
  return syncDaemons.value.includes(role === 'MASTER' ? 'master' : 'backup')
}

/**
 * Reads where the VIPs are. If an instance or a sync group has only some of its VIPs here, a failover may be under way:
 * the addresses are read again.
 * @param pid a process in the network namespace of keepalived, if that is another one
 */
async function gatherNetwork(
  { instances, groups = [], realServers = [] }: Pick<ExpectedFacts, 'instances' | 'groups' | 'realServers'>,
  pid: number | undefined,
  probes: Probes,
  deadline: Deadline,
): Promise<Outcome<NetworkFacts>> {
  const read = () =>
    pid === undefined
      ? readOwnNamespace(instances, realServers, probes, deadline)
      : readOtherNamespace(instances, realServers, pid, probes)
  const isChanging = (first: Outcome<NetworkFacts>) =>
    first.ok && isChangingRole(instances, groups, first.value.holdings)
  return readSettled(read, isChanging, failoverSettleMs, deadline)
}

async function readOwnNamespace(
  instances: readonly ExpectedInstance[],
  servers: readonly ListedServer[],
  probes: Probes,
  deadline: Deadline,
): Promise<Outcome<NetworkFacts>> {
  const found = await readInterfaces(probes, deadline)
  if (!found.ok) return found
  const vips = new Set(vipsOf(instances))
  const names = interfacesOf(instances)
  const holdings = found.value.flatMap(link =>
    link.addresses
      .filter(({ address }) => vips.has(address))
      .map(({ address, prefix, dadFailed }): HeldVip => {
        const quiet = isLoopback(link) || link.kind === 'dummy'
        return { address, interface: link.name, prefix, quiet, dadFailed }
      }),
  )
  const interfaces = found.value.filter(({ name }) => names.has(name)).map(link => toFacts(link, vips))
  const offLink = await findOffLink(servers, found.value, probes, deadline)
  const withoutIpv6 = await findIpv6Losses(instances, found.value, probes)
  const misplaced = findMisplacedVips(holdings, found.value)
  const own = ownAddressesOf(found.value)
  const routed = selectRouted([...vips], found.value)
  const bonded = listBonded(found.value)
  const optionalFacts = {
    ...(routed.length > 0 && { routed }),
    ...(misplaced.length > 0 && { misplaced }),
    ...findLocalServers(servers, own),
    ...(bonded.length > 0 && { bonded }),
  }
  const macs = ownMacsOf(found.value)
  return success({ from: 'ip address', holdings, interfaces, macs, withoutIpv6, offLink, ...optionalFacts })
}

/**
 * Maximum number of addresses kept per interface and family. A director may have hundreds.
 * Adverts come from the first one of their family.
 */
const maxAddresses = 20

function toFacts(found: Interface, vips: ReadonlySet<string>): InterfaceFacts {
  const isUp = found.flags.includes('UP')
  const own = found.addresses.filter(({ address }) => !vips.has(address))
  const addresses = groupAlike(own, ({ family }) => family)
    .flatMap(same => same.slice(0, maxAddresses))
    .map(({ address, prefix }) => ({ address, prefix }))
  return { name: found.name, state: isRunning(found) ? 'up' : isUp ? 'no-carrier' : 'down', addresses }
}

/** Reads the addresses and interfaces of another network namespace from /proc, which does not show which interfaces are up. */
async function readOtherNamespace(
  instances: readonly ExpectedInstance[],
  servers: readonly ListedServer[],
  pid: number,
  probes: Probes,
): Promise<Outcome<NetworkFacts>> {
  const net = `/proc/${pid}/net`
  const addresses = await readLocalAddresses(net, probes)
  if (!addresses.ok) return addresses
  const devices = await readDevices(net, probes)
  if (!devices.ok) return devices
  const vips = new Set(vipsOf(instances))
  const names = interfacesOf(instances)
  return success({
    from: net,
    holdings: addresses.value
      .filter(address => vips.has(address))
      .map(address => ({ address, interface: undefined, prefix: undefined, quiet: false, dadFailed: false })),
    interfaces: [...devices.value.keys()]
      .filter(name => names.has(name))
      .map(name => ({ name, state: 'unknown' })),
    ...findLocalServers(servers, addresses.value),
  })
}

function interfacesOf(instances: readonly ExpectedInstance[]): ReadonlySet<string> {
  return new Set(
    instances.flatMap(({ interface: own, ownInterface: vmac, trackedInterfaces = [] }) =>
      [own, vmac, ...trackedInterfaces].flatMap(name => name ?? []),
    ),
  )
}

/** Maximum number of route lookups. Each lookup starts a process. */
const maxRouteLookups = 20

/**
 * Finds out which VIPs a director without VRRP has and lacks; undefined if it uses VRRP.
 * IPVS only sees packets that the kernel delivers to this host.
 */
export async function gatherOwnVips(
  model: Model,
  probes: Probes,
  deadline: Deadline,
): Promise<OwnVips | undefined> {
  const vips = listVipsWithoutVrrp(model)
  if (vips === undefined) return undefined
  const held = new Set(await selectLocal(vips, probes))
  const needed = listNeededVips(model)
  const missing: MissingVip[] = []
  for (const address of needed.filter(each => !held.has(each)).slice(0, maxRouteLookups)) {
    // A rule may lead to a local route in another table.
    const route = await readRoute(address, probes, deadline)
    if (!route.ok) {
      if (route.kind === 'unreachable') missing.push({ address })
    } else if (route.value.type === 'local') held.add(address)
    else missing.push({ address, link: route.value.gateway === undefined ? route.value.device : undefined })
  }
  const hasQuorumScript: boolean = model.scripts.some(({ keyword }) => keyword.startsWith('quorum_'))
  return { held: [...held], missing, ...(hasQuorumScript && { hasQuorumScript }) }
}
