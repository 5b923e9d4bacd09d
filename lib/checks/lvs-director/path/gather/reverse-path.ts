/** Detects client packets that the kernel drops because of strict reverse path filtering (rp_filter 1). */

import { familyOf, isInSubnet } from '@lvs/host/addresses'
import { firewallGap } from '@lvs/host/findings'
import { formatHexEndpoint, isRecent, readConnections, type Table } from '@lvs/host/ipvs'
import {
  effectiveSetting,
  type Interface,
  type MatchedRoute,
  makeRouter,
  mayBeRising,
  readDevices,
  readInterfaces,
  readKernelCounters,
  readNeighbours,
  readSetting,
} from '@lvs/host/network'
import { noteTimeoutGap, type Probes, pause } from '@lvs/host/probes'
import { type Deadline, remaining } from '@lvs/plugin'
import { uniq } from 'es-toolkit/array'
import { isPartOf, type ReversePathLoss } from '../facts.ts'
import type { PathRequest } from './request.ts'

/** Milliseconds between two reads of the drop counter. */
const interval = 1_000

/**
 * Returns the first interface of a VIP on which rp_filter drops packets of clients. With rp_filter 1, the kernel drops
 * packets that arrive on another interface than the one through which their responses would leave.
 * Unrelated hosts send such packets all the time, so the drop counter alone proves nothing.
 * The check looks for a route that leads hosts in the network of a VIP away from its interface.
 * Then either the neighbour table shows such a host, or the counter must rise.
 * The kernel drops ARP requests too, but does not count them.
 * Without such a route, only the hosts behind other interfaces can be affected.
 */
export async function findReversePathLoss(
  { vips, table }: Pick<PathRequest, 'vips' | 'table'>,
  routes: readonly MatchedRoute[],
  probes: Probes,
  deadline: Deadline,
): Promise<ReversePathLoss | undefined> {
  const names = vips.flatMap(({ address, interface: name }) => (familyOf(address) === 6 ? [] : (name ?? [])))
  const routes4 = routes.filter(({ network }) => familyOf(network) === 4)
  for (const device of new Set(names)) {
    const detour = findDetour(device, routes4)
    if (detour?.device === undefined) {
      const loss = await findLossOfOtherNetworks(device, routes4, table, probes, deadline)
      if (loss !== undefined) return loss
      continue
    }
    if (!(await isStrict(device, probes))) continue
    const loss = { interface: device, network: detour.network, via: detour.device }
    if (detour.prefix > 0 && (await isNeighbourThere(loss, probes, deadline))) return { ...loss, dropped: 0 }
    const before = await countDrops(probes)
    if (before === undefined || before === 0) continue
    await pause(interval, deadline)
    const dropped = ((await countDrops(probes)) ?? before) - before
    if (dropped <= 0) continue
    const own = vips.flatMap(({ address, interface: name }) => (name === device ? address : []))
    const isDoubtful = detour.prefix === 0 && !(await lacksClients(own, table, probes))
    return { ...loss, dropped, ...(isDoubtful && { isDoubtful }) }
  }
  return undefined
}

/** Minimum number of seconds with drops. Clients retransmit their packets, but a burst of stray packets ends. */
const minSeconds = 3
/**
 * Maximum sampling time.
 * A few clients may all pause for a second, and the packets of other checks may hide the drops for a while.
 */
const maxSeconds = 7

/**
 * Detects drops of clients whose network is on another interface.
 * They may reach the VIP through a router, and so arrive on the interface of the default route.
 * That interface drops no other senders.
 * But the kernel has one counter for all interfaces, and the others drop any stray packet.
 */
async function findLossOfOtherNetworks(
  name: string,
  routes: readonly MatchedRoute[],
  table: Table,
  probes: Probes,
  deadline: Deadline,
): Promise<ReversePathLoss | undefined> {
  const others = routes.filter(({ device, prefix }) => device !== undefined && device !== name && prefix > 0)
  if (others.length === 0 || !hasDefault(name, routes) || !(await isStrict(name, probes))) return undefined
  // This director is the router of real servers behind NAT, so their network needs no other one.
  const servers = table.services
    .values()
    .flatMap(each => each.servers.filter(({ forward }) => forward === 'NAT'))
  const behindNat = new Set(servers.map(({ address }) => address)).values().map(makeRouter(others))
  const [route] = new Set(others).difference(new Set(behindNat))
  const total = route && (await countDrops(probes))
  if (!route || !total || !(await mayBeRising('rp-filter', total, probes, deadline))) return undefined
  const interfaces = await readInterfaces(probes, deadline)
  // Counts the dropped packets, and the seconds with drops on this very interface, with any drops, and without drops.
  let [dropped, located, active, idle] = [0, 0, 0, 0]
  while (located < minSeconds && active + idle < maxSeconds && idle < 2) {
    if (remaining(deadline) < 2 * interval) {
      if (active < minSeconds) noteTimeoutGap(firewallGap('the drops of rp_filter'), probes)
      break
    }
    const drops = await watchDrops(name, interfaces.ok ? interfaces.value : [], probes, deadline)
    if (drops.all === 0) idle++
    else active++
    dropped += drops.all
    located += Math.sign(drops.here)
  }
  if (active < minSeconds) return undefined
  return {
    interface: name,
    network: route.network,
    networks: uniq([route, ...others].map(({ network }) => network)).slice(0, 100),
    via: others.every(({ device }) => device === route.device) ? `${route.device}` : 'other interfaces',
    dropped: Math.ceil(dropped / (active + idle)),
    ...(located < minSeconds && { isDoubtful: true }),
  }
}

/** Number of samples per second. Short steps fit between the health checks on the other interfaces. */
const steps = 10

/** Counts the drops of one second. `here` are those that exceed all packets of the other interfaces in the same step. */
async function watchDrops(
  name: string,
  interfaces: readonly Interface[],
  probes: Probes,
  deadline: Deadline,
): Promise<{ readonly all: number; readonly here: number }> {
  // A bond counts the packets of its links again. The same goes for a VLAN or a bridge, and the interface below it.
  const ignored = new Set(['lo', ...interfaces.flatMap(link => (link.bonded ? link.name : []))])
  const isStacked = interfaces.some(link => link.name === name && /vlan|bridge/.test(`${link.kind}`))
  const countPackets = async (): Promise<[own: number, others: number]> => {
    const devices = await readDevices('/proc/net', probes)
    const received = new Map(devices.ok ? devices.value : [])
    const own: number = received.get(name) ?? 0
    const sum: number = received
      .entries()
      .reduce((sum, [each, packets]) => (ignored.has(each) ? sum : sum + packets), 0)
    return [own, sum - own * (isStacked ? 2 : 1)]
  }
  let [all, here] = [0, 0]
  for (let step = 0; step < steps; step++) {
    // In this order, the packets of a step include each of its drops.
    const [ownBefore, othersBefore] = await countPackets()
    const before: number = (await countDrops(probes)) ?? Number.NaN
    await pause(interval / steps, deadline)
    const dropped: number = Math.max(0, ((await countDrops(probes)) ?? 0) - before) || 0
    const [own, others] = await countPackets()
    all += dropped
    // Some drivers update their counters late, so the interface itself must show the packets.
    here += Math.max(0, Math.min(own - ownBefore, dropped - Math.abs(others - othersBefore)))
  }
  return { all, here }
}

function hasDefault(name: string, routes: readonly MatchedRoute[]): boolean {
  return routes.some(({ prefix, device }) => prefix === 0 && device === name)
}

/**
 * True if IPVS balances these VIPs, but has had no client recently.
 * Otherwise they may be a gateway, or serve only an internal network.
 */
async function lacksClients(vips: readonly string[], table: Table, probes: Probes): Promise<boolean> {
  const isBalanced = table.services
    .values()
    .some(({ service }) => service.kind === 'fwmark' || vips.includes(service.address))
  const connections = isBalanced ? await readConnections(undefined, probes) : undefined
  if (connections?.ok !== true) return false
  const used = new Set(connections.value.filter(isRecent).map(({ virtual }) => virtual.replace(/ .*/, '')))
  return !used.values().some(vip => vips.includes(formatHexEndpoint(vip)))
}

/** Finds a route through another interface that leads into the network of this interface, or else is the only default route. */
function findDetour(name: string, routes: readonly MatchedRoute[]): MatchedRoute | undefined {
  const own = routes.filter(({ device, hasGateway, prefix }) => device === name && !hasGateway && prefix < 32)
  const others = routes.filter(({ device }) => device !== undefined && device !== name)
  const inside = others.find(route => own.some(matchedRoute => isPartOf(route, matchedRoute)))
  return inside ?? (hasDefault(name, routes) ? undefined : others.find(({ prefix }) => prefix === 0))
}

/**
 * True if hosts of the route are known neighbours on the interface of the VIP, and not on that of the route, where a
 * container would be.
 */
async function isNeighbourThere(
  { interface: name, network, via }: Omit<ReversePathLoss, 'dropped'>,
  probes: Pick<Probes, 'command' | 'thisHost'>,
  deadline: Deadline,
): Promise<boolean> {
  const neighbours = await readNeighbours(probes, deadline)
  const [address = '', prefix] = network.split('/')
  const known = (neighbours.ok ? neighbours.value : []).filter(
    neighbour => neighbour.mac !== undefined && isInSubnet(neighbour.address, address, Number(prefix)),
  )
  return known.some(({ device }) => device === name) && !known.some(({ device }) => device === via)
}

/** True if rp_filter is 1 (strict) on the interface. The value 2 accepts packets whose sender has any route. */
async function isStrict(device: string, probes: Pick<Probes, 'readFile'>): Promise<boolean> {
  const setting = await readSetting(device, 'rp_filter', probes)
  return setting.ok && effectiveSetting(setting.value) === 1
}

async function countDrops(probes: Pick<Probes, 'readFile'>): Promise<number | undefined> {
  return (await readKernelCounters(['netstat'], probes)).get('IPReversePathFilter')
}
