/** Collects routes, neighbour entries and link states that may explain why real servers are unreachable from this director. */

import { addressesOf, familyOf, isInSubnet, vipsOf } from '@lvs/host/addresses'
import type { TableService } from '@lvs/host/ipvs'
import {
  findNeighbourEntry,
  type Interface,
  isLoopback,
  isPermanent,
  isRunning,
  type MatchedRoute,
  macsOf,
  makeRouter,
  type Neighbour,
  probeNeighbourMacs,
  readInterfaces,
  readLink,
  readNeighbours,
  readRoute,
} from '@lvs/host/network'
import { noteGap, type Probes, pause, valueIfOk } from '@lvs/host/probes'
import { type Deadline, remaining } from '@lvs/plugin'
import { uniq } from 'es-toolkit/array'
import { locateVips, roleOf } from '../../roles/vip-locations.ts'
import type { DirectorPathFacts, ServerPathFacts, VirtualAnswers } from '../facts.ts'
import { addAlike } from './real-servers.ts'
import type { PathRequest } from './request.ts'

/** Maximum number of real servers to examine. If a whole network is lost, a few of its real servers show it. */
const maxExaminedServers = 8

/** Reads what the kernel does with packets to real servers that get no clients, or whose clients get no response. */
export async function findServerPaths(
  { expected, table }: PathRequest,
  answers: readonly VirtualAnswers[],
  routes: readonly MatchedRoute[],
  probes: Probes,
  deadline: Deadline,
): Promise<ServerPathFacts[]> {
  const regular = (expected.realServers ?? []).filter(({ isSorry }) => isSorry !== true)
  const servers = uniq(addressesOf(regular))
  const used = new Set(listUsedServerAddresses(table.services.values()))
  const silent = new Set(
    answers.flatMap(({ servers }) =>
      servers.flatMap(({ address, unanswered }) => (unanswered > 0 ? [address] : [])),
    ),
  )
  const findEntry = makeRouter(routes)
  const isDropped = (entry: MatchedRoute | undefined) => entry !== undefined && entry.device === undefined
  // Most hosts have no route that drops packets. That saves a route lookup for thousands of real servers.
  const dropped = routes.some(isDropped) ? servers.filter(address => isDropped(findEntry(address))) : []
  const idle = servers.filter(address => silent.has(address) || !used.has(address))
  const all = uniq([...dropped, ...idle])
  if (all.length === 0) return []
  const [neighbours, interfaces] = await Promise.all([
    readNeighbours(probes, deadline),
    readInterfaces(probes, deadline),
  ])
  const about = {
    neighbours: neighbours.ok ? neighbours.value : [],
    interfaces: interfaces.ok ? interfaces.value : [],
  }
  const paths = await Promise.all(
    all
      .slice(0, maxExaminedServers)
      .map(each => readServerPath(each, used.has(each), findEntry(each), about, probes, deadline)),
  )
  // The default route also leads to the network of an interface that is down.
  const routeOf = (address: string) =>
    `${findEntry(address)?.network} ${findNetwork(address, undefined, about.interfaces)?.interface}`
  return addAlike(paths, all.slice(maxExaminedServers), routeOf)
}

/** The addresses of real servers that get clients. */
export function listUsedServerAddresses(services: Iterable<TableService>): string[] {
  return [...services].flatMap(({ servers }) =>
    servers.flatMap(({ address, weight }) => (weight > 0 ? [address] : [])),
  )
}

async function readServerPath(
  address: string,
  isUsed: boolean,
  entry: MatchedRoute | undefined,
  about: { readonly neighbours: readonly Neighbour[]; readonly interfaces: readonly Interface[] },
  probes: Probes,
  deadline: Deadline,
): Promise<ServerPathFacts> {
  const route = await readRoute(address, probes, deadline)
  const device = valueIfOk(route)?.device
  const neighbour = findNeighbourEntry(about.neighbours, address, device)
  const isLocal = route.ok && route.value.type === 'local'
  return {
    address,
    isUsed,
    route,
    entry: entry?.device === device ? entry?.network : undefined,
    network: findNetwork(
      address,
      findAnsweringInterface(address, device, about.neighbours) ?? device,
      about.interfaces,
    ),
    neighbour,
    isAlive: isPermanent(neighbour?.state) ? await answersPing(address, probes, deadline) : undefined,
    isHere: isLocal ? await isStrayLocalAddress(address, probes, deadline) : undefined,
  }
}

/**
 * Returns the interface on which the real server has answered, if it is silent on the interface of its current route.
 * A new container network may overlap that of the real servers.
 */
function findAnsweringInterface(
  address: string,
  device: string | undefined,
  neighbours: readonly Neighbour[],
): string | undefined {
  const own = neighbours.filter(neighbour => neighbour.address === address && neighbour.mac !== undefined)
  return own.some(neighbour => neighbour.device === device) ? undefined : own[0]?.device
}

/** Finds the interface whose subnet contains the address, regardless of more specific routes. */
function findNetwork(
  address: string,
  device: string | undefined,
  interfaces: readonly Interface[],
): ServerPathFacts['network'] {
  const near = interfaces.filter(
    link =>
      !isLoopback(link) &&
      link.addresses.some(own => own.address !== address && isInSubnet(address, own.address, own.prefix)),
  )
  const found = near.find(({ name }) => name === device) ?? near[0]
  if (found === undefined) return undefined
  const isWithoutArp = found.flags.includes('NOARP') && found.flags.includes('BROADCAST')
  return { interface: found.name, isRunning: isRunning(found), isWithoutArp }
}

async function answersPing(target: string, probes: Probes, deadline: Deadline): Promise<boolean | undefined> {
  const ping = await probes.ping({ target, packets: 2, interval: 0.3, seconds: 1, size: 56 }, deadline)
  return ping.ok ? ping.value.received > 0 : undefined
}

/**
 * True if this host has the address, but not as an ordinary address of its own.
 * A director that is also a real server has it as an ordinary one.
 */
async function isStrayLocalAddress(
  address: string,
  probes: Probes,
  deadline: Deadline,
): Promise<true | undefined> {
  const { findOwnAddresses } = await import('@lvs/host/network')
  const own = (await findOwnAddresses([address], probes, deadline)).get(address)
  return own?.ordinary === false ? true : undefined
}

/**
 * Finds interfaces that have a carrier but receive nothing, although packets are due: the adverts for a BACKUP instance, or the
 * replies of two real servers to ARP requests. `working` holds the interfaces to real servers that pass their health checks.
 */
export async function findSilentLinks(
  { expected, vips }: PathRequest,
  paths: readonly ServerPathFacts[],
  working: ReadonlySet<string>,
  probes: Probes,
  deadline: Deadline,
): Promise<string[]> {
  const near = paths.filter(
    ({ network }) => network?.isRunning && !network.isWithoutArp && !working.has(network.interface),
  )
  const found = [...Map.groupBy(near, ({ network }) => network?.interface ?? '')].map(async ([link, own]) => {
    const backup = expected.instances.find(
      instance => instance.interface === link && roleOf(locateVips(instance, vips)) === 'BACKUP',
    )
    const hosts = own.filter(({ address }) => familyOf(address) === 4)
    const wait = 1_500 * (backup?.advertInterval ?? 1)
    if ((backup === undefined && hosts.length < 2) || remaining(deadline) < wait + 3_000) return []
    const count = () => readLink(link, 'statistics/rx_packets', probes)
    const before = await count()
    // A firewall on a real server lets ARP pass.
    const asked = hosts
      .slice(0, 2)
      .map(({ address }) => probeNeighbourMacs({ address, device: link }, probes, deadline))
    const [answers] = await Promise.all([Promise.all(asked), pause(wait, deadline)])
    const isAsked = backup !== undefined || answers.every(macs => macs?.length === 0)
    return isAsked && before !== undefined && before === (await count()) ? [link] : []
  })
  return (await Promise.all(found)).flat()
}

/** Milliseconds that an ARP request and the rest of the check need. */
const arpMs = 2_500

/** If real servers fail, uses ARP to find another host that has the source address of this host's health checks. */
export async function findDuplicateAddress(
  { expected }: PathRequest,
  paths: readonly ServerPathFacts[],
  probes: Probes,
  deadline: Deadline,
): Promise<DirectorPathFacts['twin']> {
  const vips = new Set(vipsOf(expected.instances))
  const [own] = paths.flatMap(({ route }) => {
    const { source, device, type } = route.ok ? route.value : {}
    const isOwn = type === 'unicast' && source !== undefined && familyOf(source) === 4 && !vips.has(source)
    return isOwn && device !== undefined ? { address: source, interface: device } : []
  })
  if (own === undefined || remaining(deadline) < arpMs) return undefined
  const { probeArp, findArping } = await import('@lvs/host/network')
  const arping = await findArping('arping', probes, deadline)
  const round = arping.ok
    ? await probeArp(arping.value, { ...own, count: 1, quiet: true }, probes, deadline)
    : arping
  if (!round.ok && round.kind === 'malformed') noteGap(`other hosts with ${own.address}`, round, probes)
  const macs = round.ok ? macsOf(round.value) : []
  // This host may receive its own request on another interface.
  const interfaces = macs.length === 0 ? undefined : await readInterfaces(probes, deadline)
  const mac = macs.find(mac => interfaces?.ok && interfaces.value.every(link => link.mac !== mac))
  return mac === undefined ? undefined : { address: own.address, mac }
}
