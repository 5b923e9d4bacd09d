/**
 * Collects what may stop packets on a real server: routes, rp_filter, neighbour entries, drop counters, IPv6 settings and
 * open files.
 */

import { familyOf, isInSubnet, parseAddress } from '@lvs/host/addresses'
import {
  effectiveSetting,
  findAddressAssignments,
  type Interface,
  isPermanent,
  readNeighbours,
  readSetting,
  readSysctl,
} from '@lvs/host/network'
import { type Outcome, type Probes, pause } from '@lvs/host/probes'
import { type Deadline, withinSeconds } from '@lvs/plugin'
import { uniq } from 'es-toolkit/array'
import { smallestIpv6Mtu } from '#shared/kernel/facts.ts'
import { findSlowLinks, readConntrack, readDisableIpv6 } from '#shared/kernel/gather.ts'
import type { ForwardedService, SocketFacts } from '../../facts.ts'
import { hasAddress } from '../../interfaces/director-links.ts'
import type { ClientPathFacts, DefaultRouteMismatch, Ipv6Facts } from '../facts.ts'
import type { ServedAddress } from './choose-clients.ts'
import { type BehindNat, gatherClientPaths } from './client-paths.ts'
import { compareCounters, type DropCounters, findLostAnswers, readCounters } from './counters.ts'
import { findProcessesNearFileLimit } from './open-files.ts'
import { type Routing, readRouting } from './routing.ts'

interface PathRequest {
  readonly targets: readonly ForwardedService[]
  /** IPv6 VIPs that this host probably serves too. */
  readonly likely: readonly string[]
  /** Where the default route may lead, behind NAT. */
  readonly gateways: readonly string[]
  readonly interfaces: readonly Interface[]
  /** Names of the interfaces to the directors, by VIP. */
  readonly facing: Readonly<Record<string, readonly string[]>>
  /** True if the kernel accepts packets for the VIP. */
  readonly isLocal: (vip: string) => boolean
  /** The socket facts, which are collected in parallel. That may take `waitingSeconds`. */
  readonly sockets: Promise<Outcome<SocketFacts>>
  /** All processes that may serve the ports, if they are known. */
  readonly suspects?: Promise<readonly number[] | undefined>
}

/** Follows packets from the interface to the socket, and the responses back to clients. */
export async function gatherPath(
  request: PathRequest,
  probes: Probes,
  whole: Deadline,
): Promise<ClientPathFacts> {
  // If these probes time out, the check still reports everything else.
  const deadline = withinSeconds(Math.max(5, whole.seconds / 2), whole)
  const { targets, interfaces, facing, isLocal } = request
  const began = deadline.elapsed()
  const first = await readCounters(probes)
  const findLink = (names: readonly string[]) => interfaces.find(({ name }) => names.includes(name))
  const vips = uniq(targets.flatMap(({ method, vip }) => (method === 'NAT' ? [] : (vip ?? []))))
  const served = vips.filter(isLocal).flatMap((address): ServedAddress[] => {
    const link = findLink(facing[address] ?? [])
    const isTunnelled = targets.every(({ vip, method }) => vip !== address || method === 'TUN') || undefined
    return link === undefined ? [] : [{ address, link, isTunnelled }]
  })
  // Health checks of the directors use the address of the real server.
  const rips = new Set(targets.flatMap(({ method, rip }) => (method === 'NAT' ? [] : (rip ?? []))))
  const checked = [...rips].flatMap((address): ServedAddress[] => {
    const link = interfaces.find(link => hasAddress(link, address))
    return link === undefined ? [] : [{ address, link, onlyNear: true }]
  })
  const redirected = targets.flatMap(({ vip = '', method, redirect }): ServedAddress[] => {
    const link = findLink(facing[vip] ?? [])
    return redirect === undefined || method !== 'DR' || link === undefined ? [] : [{ address: vip, link }]
  })
  const missing = vips.filter(vip => familyOf(vip) === 6 && !isLocal(vip))
  const behindNat = listBehindNat(request)
  const links = new Set([
    ...vips.flatMap(vip => findLink(facing[vip] ?? []) ?? []),
    ...behindNat.map(({ link }) => link),
  ])
  const names = [...links].map(({ name }) => name)
  const addresses = [...served, ...checked, ...behindNat].map(({ address }) => address)
  const routing = await readRouting([...addresses, ...targets.flatMap(({ vip }) => vip ?? [])], probes)
  const [paths, beyond, conntrack, ipv6, processes, slow, lost, ttl, neighbours, sockets] = await Promise.all(
    [
      gatherClientPaths([...served, ...checked], behindNat, interfaces, routing, probes, deadline),
      findDefaultRouteMismatches([...served, ...redirected], routing, probes),
      findCrowdedConntrack(probes),
      findMissingIpv6(missing, request, [...links], probes),
      findProcessesNearFileLimit(targets, request.suspects, probes, deadline),
      findSlowLinks(names, probes, deadline),
      findLostAnswers(names, first, probes, whole),
      readSysctl(['net', 'ipv4', 'ip_default_ttl'], probes),
      behindNat.length === 0 ? undefined : readNeighbours(probes, deadline),
      request.sockets,
    ],
  )
  const pinned = neighbours?.ok ? neighbours.value.filter(({ state }) => isPermanent(state)) : []
  const facts = {
    ways: paths,
    beyond,
    conntrack,
    ipv6,
    ...processes,
    slow: unlessEmpty(slow),
    lost,
    pinned: unlessEmpty(pinned),
    ...(ttl.ok && ttl.value < minTtl ? { ttl: ttl.value } : {}),
  }
  // The counters are only read again if connections wait, conntrack is crowded, or earlier drops fit a setting that was found.
  const waits = sockets.ok && sockets.value.sockets.some(({ waiting }) => waiting !== undefined)
  const hasDropped = (counter: string): boolean => (first.get(counter) ?? 0) > 0
  const isSuspicious =
    hasDropped('TCPReqQFullDrop') ||
    beyond.some(mismatch => mayDrop(mismatch, first)) ||
    (hasDropped('IPReversePathFilter') && paths.some(({ arrival }) => arrival?.ok === false))
  if (!waits && !isSuspicious && conntrack === undefined) return facts
  // The check has often taken this time already.
  if (isSuspicious) await pause(Math.max(0, counterIntervalMs - (deadline.elapsed() - began)), deadline)
  return { ...facts, rises: compareCounters(first, await readCounters(probes)) }
}

/** Minimum TTL: enough for the routers between two hosts of the internet. The default is 64. */
const minTtl = 30

function unlessEmpty<T>(list: readonly T[]): readonly T[] | undefined {
  return list.length > 0 ? list : undefined
}

/** Milliseconds between two snapshots of the counters. */
const counterIntervalMs = 1000

/** True if a second snapshot is worthwhile: the setting may drop packets, and such packets have been dropped since the boot. */
function mayDrop({ family, leaves }: DefaultRouteMismatch, counters: DropCounters): boolean {
  const names =
    leaves !== undefined
      ? ['IPReversePathFilter']
      : ['ListenDrops', family === 4 ? 'OutNoRoutes' : 'Ip6OutNoRoutes']
  return names.every(name => (counters.get(name) ?? 0) > 0)
}

/** Lists the addresses of this real server behind NAT, each once, with a VIP of its family. */
function listBehindNat({ targets, gateways, interfaces }: PathRequest): BehindNat[] {
  // Options do not name the address of this host: it is that in the network of the gateway.
  const near = interfaces.flatMap(({ addresses }) =>
    addresses.filter(
      ({ address, prefix, scope }) =>
        scope === 'global' && gateways.some(gateway => isInSubnet(gateway, address, prefix)),
    ),
  )
  const found = new Map<string, BehindNat>()
  for (const { method, vip, rip: named } of targets) {
    const rip = named ?? near.find(({ family }) => family === parseAddress(vip ?? '')?.family)?.address
    if (method !== 'NAT' || rip === undefined || found.has(rip)) continue
    const link = interfaces.find(link => hasAddress(link, rip))
    const isSame = parseAddress(vip ?? '')?.family === parseAddress(rip)?.family
    if (link !== undefined) found.set(rip, { address: rip, link, vip: isSame ? vip : undefined })
  }
  return [...found.values()]
}

/**
 * Finds interfaces on which clients of other networks may get no response: the default route is missing, or rp_filter
 * expects them elsewhere.
 */
async function findDefaultRouteMismatches(
  served: readonly ServedAddress[],
  { find, refusing, hasPolicies }: Routing,
  probes: Probes,
): Promise<DefaultRouteMismatch[]> {
  const plain = served.filter(({ isTunnelled }) => isTunnelled !== true)
  const links = new Map(
    plain.map(({ address, link }) => [`${link.name} ${familyOf(address)}`, { address, link }]),
  )
  const found = [...links.values()].map(
    async ({ address, link: { name: link } }): Promise<DefaultRouteMismatch[]> => {
      const family = familyOf(address)
      const leaves = find(family === 4 ? '0.0.0.0' : '::')?.device
      // A missing default route proves nothing if blackhole routes may raise the same counters, or if another table may have one.
      if (leaves === undefined) return refusing.has(family) || hasPolicies ? [] : [{ family, link }]
      if (leaves === link || family === 6) return []
      const rpFilter = await readSetting(link, 'rp_filter', probes)
      const isStrict = rpFilter.ok && effectiveSetting(rpFilter.value) === 1
      return isStrict ? [{ family, link, leaves, rpFilter: rpFilter.value }] : []
    },
  )
  return (await Promise.all(found)).flat()
}

/**
 * Returns the usage of the connection tracking table; undefined if it is at most half full, or if this host does not track
 * connections.
 */
async function findCrowdedConntrack(probes: Probes): Promise<ClientPathFacts['conntrack']> {
  const { count, max } = (await readConntrack(probes)) ?? {}
  if (!count?.ok || !max?.ok || max.value <= 0 || count.value * 2 <= max.value) return undefined
  return { count: count.value, max: max.value }
}

/** Finds out why IPv6 VIPs cannot work on this host; undefined if IPv6 is on. `links` are the interfaces to the directors. */
async function findMissingIpv6(
  missing: readonly string[],
  { likely, interfaces }: PathRequest,
  links: readonly Interface[],
  probes: Pick<Probes, 'readFile'>,
): Promise<Ipv6Facts | undefined> {
  const vips = uniq([...missing, ...likely])
  if (vips.length === 0) return undefined
  const hasIpv6 = (name: string): boolean =>
    interfaces.some(link => link.name === name && link.addresses.some(({ family }) => family === 6))
  const settings = await Promise.all(
    ['lo', ...links.map(({ name }) => name)].map(async name => {
      const setting = await readDisableIpv6(name, probes)
      return [
        name,
        setting.ok ? setting.value : setting.kind === 'missing' && !hasIpv6(name) ? undefined : 0,
      ] as const
    }),
  )
  const off = settings.filter(([, value]) => value !== 0)
  if (off.length === 0) {
    // IPv6 is on, and the VIP is here: the address of the real server has been lost.
    const bare = links.filter(
      link => !link.addresses.some(({ family, scope }) => family === 6 && scope === 'global'),
    )
    const held = likely.filter(vip => findAddressAssignments(vip, interfaces).length > 0)
    const lacking = bare.map(({ name }) => name)
    return held.length === 0 || lacking.length === 0
      ? undefined
      : { vips: held, disabled: {}, narrow: {}, lacking }
  }
  const narrow = links
    .filter(({ mtu }) => mtu > 0 && mtu < smallestIpv6Mtu)
    .map(({ name, mtu }) => [name, mtu])
  return { vips, disabled: Object.fromEntries(off), narrow: Object.fromEntries(narrow) }
}
