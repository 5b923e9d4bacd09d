/** Reads the IPVS table of a real server that is also a director, and looks for forwarding loops between the directors. */

import { isLoopbackAddress, ownAddressesOf } from '@lvs/host/addresses'
import { groupAlike } from '@lvs/host/data'
import {
  findScheduler,
  formatHexEndpoint,
  hasMulticastReceiver,
  isRecent,
  readConnections,
  readProcTable,
  type TableService,
} from '@lvs/host/ipvs'
import {
  findAddressAssignments,
  type Interface,
  type Neighbour,
  readNeighbours,
  readSysctl,
} from '@lvs/host/network'
import { failure, formats, noteGap, type Probes, readKernelFile } from '@lvs/host/probes'
import { singlePing } from '@lvs/host/requests'
import type { Deadline } from '@lvs/plugin'
import { uniq } from 'es-toolkit/array'
import type { ForwardingLoop, OwnTableFacts } from '../../facts.ts'
import { isVipOwner } from '../../interfaces/director-links.ts'

const maxSocketTableBytes = 64 * 1024 * 1024
/** Minimum number of half-open connections that show a loop. A failover may leave one or two connections that have just begun. */
const minLoopConnections = 3
const unknownTable = failure(
  'missing',
  'if its keepalived.conf lists this standby too, this host needs the VIPs on lo',
)

export interface OwnTableRequest {
  readonly vips: readonly string[]
  /** The VIPs whose real server is meant to be the director, as in `RealServerExpectations`. */
  readonly ofDirector: readonly string[]
  readonly interfaces: readonly Interface[]
  /** Only its own keepalived.conf makes this host a real server, and it lacks the ARP settings for a VIP on lo. */
  readonly mayBeUnlisted: boolean
}

/**
 * Reads whether the IPVS table of this host balances the VIPs, and whether it also does so as a standby.
 * Returns undefined if the table has neither one of the VIPs nor a firewall mark.
 */
export async function readOwnTable(
  { vips, interfaces, mayBeUnlisted }: OwnTableRequest,
  probes: Probes,
  deadline: Deadline,
): Promise<OwnTableFacts | undefined> {
  const found = await readProcTable(undefined, probes)
  if (!found.ok) noteGap('the IPVS table', found, probes)
  if (!found.ok || found.value === 'no-module') return undefined
  const services = [...found.value.table.services.values()]
  const byVip = Map.groupBy(services, ({ service }) =>
    service.kind === 'address' ? service.address : 'mark',
  )
  const balanced = vips.filter(vip => byVip.has(vip))
  const marks = byVip.has('mark')
  if (balanced.length === 0 && !marks) return undefined
  const own = new Set(ownAddressesOf(interfaces))
  const isOwn = (address: string): boolean => own.has(address) || isLoopbackAddress(address)
  // With a hash, both directors choose the same real server for a client.
  const mayChooseOther = ({ scheduler, servers }: TableService): boolean =>
    findScheduler(scheduler).hashes === undefined && servers.some(({ address }) => !isOwn(address))
  const isHeld = (vip: string): boolean => isVipOwner(findAddressAssignments(vip, interfaces))
  // The VIPs that this host has only as a real server, for example on lo.
  const standbyVips = (marks ? vips : balanced).filter(vip => own.has(vip) && !isHeld(vip))
  const backupOnly = await readSysctl(['net', 'ipv4', 'vs', 'backup_only'], probes)
  const loop = standbyVips.length > 0 ? await findLoop(standbyVips, isOwn, probes, deadline) : undefined
  const listOthers = (vip: string): string[] =>
    (byVip.get(vip) ?? []).flatMap(({ servers }) =>
      servers.flatMap(({ address }) => (isOwn(address) ? [] : address)),
    )
  const absent = mayBeUnlisted ? balanced.filter(vip => !own.has(vip) && listOthers(vip).length > 0) : []
  const unlisted = await findVipsWithUnlistedDirector(
    new Map(absent.map(vip => [vip, listOthers(vip)])),
    probes,
    deadline,
  )
  if (unlisted.length > 0) noteGap('the real servers of the active director', unknownTable, probes)
  return {
    vips: balanced,
    shared: balanced.filter(vip => byVip.get(vip)?.some(mayChooseOther)),
    marks,
    backupOnly,
    ...(standbyVips.length > 0 && (await lacksBackupDaemon(probes)) && { lacksBackupDaemon: true }),
    ...([...byVip.keys()].some(isHeld) && { isActive: true }),
    ...(loop && { loop }),
    ...(unlisted.length > 0 && { unlisted }),
  }
}

/**
 * True if no UDP socket receives multicast, so no sync daemon runs as backup.
 * The group and the port of the daemon are unknown here.
 */
async function lacksBackupDaemon(probes: Probes): Promise<boolean> {
  for (const name of ['udp', 'udp6']) {
    const sockets = await readKernelFile(`/proc/net/${name}`, maxSocketTableBytes, formats.sockets, probes)
    if (sockets.ok ? hasMulticastReceiver(sockets.value) : sockets.kind !== 'missing') return false
  }
  return true
}

/**
 * Looks for requests that this standby forwards in a loop.
 * The active director knows such a request already, so it sends it back. Both keep the connection in the state SYN_RECV.
 */
async function findLoop(
  vips: readonly string[],
  isOwn: (address: string) => boolean,
  probes: Probes,
  deadline: Deadline,
): Promise<ForwardingLoop | undefined> {
  const connections = await readConnections(undefined, probes)
  const stuck = (connections.ok ? connections.value : [])
    .filter(connection => connection.state === 'SYN_RECV' && isRecent(connection))
    .map(({ client, virtual, server }) => ({
      client: formatHexEndpoint(client),
      vip: formatHexEndpoint(virtual.replace(/ .*/, '')),
      server: formatHexEndpoint(server),
    }))
    .filter(({ client, vip, server }) => vips.includes(vip) && !isOwn(server) && !isOwn(client))
  const [sent] = groupAlike(stuck, ({ server }) => server).toSorted((one, other) => other.length - one.length)
  if (sent === undefined || sent.length < minLoopConnections) return undefined
  const director = sent[0].server
  const neighbours = await readNeighbours(probes, deadline)
  const mac = neighbours.ok ? neighbours.value.find(({ address }) => address === director)?.mac : undefined
  return { vips: uniq(sent.map(({ vip }) => vip)), director, mac, connections: sent.length }
}

/** Maximum number of addresses to examine. Each costs one ping. */
const maxPinged: number = 16
/** Matches a virtual MAC address of VRRP, which does not show which host has it. */
const virtualMac: RegExp = /^00:00:5e:/i

/**
 * Returns the VIPs whose active director is not a real server in the table of this standby.
 * Then each director probably lists only itself, and the standby gets no clients.
 * `servers` has the addresses of the other real servers of each VIP.
 */
async function findVipsWithUnlistedDirector(
  servers: ReadonlyMap<string, readonly string[]>,
  probes: Probes,
  deadline: Deadline,
): Promise<string[]> {
  const addresses: string[] = uniq([...servers].flat(2))
  if (addresses.length === 0 || addresses.length > maxPinged) return []
  // The kernel learns the MAC address even if the host drops ping.
  await Promise.all(addresses.map(address => probes.ping(singlePing(address), deadline)))
  const neighbours = await readNeighbours(probes, deadline)
  if (!neighbours.ok) return []
  return [...servers].flatMap(([vip, others]) =>
    isHeldByUnlistedHost(vip, others, neighbours.value) ? vip : [],
  )
}

/**
 * True if the MAC address of the VIP belongs to none of the real servers.
 * They must all be on the interface of the VIP: on another one, the active director would have another MAC address.
 */
export function isHeldByUnlistedHost(
  vip: string,
  servers: readonly string[],
  neighbours: readonly Pick<Neighbour, 'address' | 'device' | 'mac'>[],
): boolean {
  const vipOwner = neighbours.find(({ address, mac }) => address === vip && mac !== undefined)
  if (vipOwner?.mac === undefined || virtualMac.test(vipOwner.mac)) return false
  return servers.every(server =>
    neighbours.some(
      ({ address, device, mac }) => address === server && device === vipOwner.device && mac !== vipOwner.mac,
    ),
  )
}
