import { type Deadline, withinSeconds } from '@lvs/plugin'
import { familyOf, parseAddress } from '#core/address.ts'
import { isInSubnet } from '#core/subnet.ts'
import { effective } from '#parsers/host/arp-settings.ts'
import { holdingsOf, type Interface } from '#parsers/host/interface.ts'
import { isPermanent } from '#parsers/host/neighbour.ts'
import { readNeighbours } from '#probe/host/neighbours.ts'
import { readSetting, readSysctl } from '#probe/host/sysctl.ts'
import type { Outcome } from '#probe/outcome.ts'
import { pause } from '#probe/pause.ts'
import type { Probes } from '#probe/probes.ts'
import { smallestIpv6Mtu } from '#shared/kernel/facts.ts'
import { findSlowLinks, readConntrack, readDisableIpv6 } from '#shared/kernel/gather.ts'
import type { SocketFacts, Target } from '../../facts.ts'
import { hasAddress } from '../../interfaces/director-links.ts'
import type { Beyond, Ipv6Facts, PathFacts } from '../facts.ts'
import type { Served } from './choose-clients.ts'
import { type BehindNat, gatherClientPaths, type Routing, readRouting } from './client-paths.ts'
import { type Counters, compareCounters, findLostAnswers, readCounters } from './counters.ts'
import { findBusyProcesses } from './open-files.ts'

interface PathRequest {
  readonly targets: readonly Target[]
  /** IPv6 VIPs that this host probably serves too. */
  readonly likely: readonly string[]
  /** Where the default route may lead, behind NAT. */
  readonly gateways: readonly string[]
  readonly interfaces: readonly Interface[]
  /** Names of the interfaces to the directors, by VIP. */
  readonly facing: Readonly<Record<string, readonly string[]>>
  /** The kernel accepts packets for the VIP. */
  readonly isLocal: (vip: string) => boolean
  /** What the check finds out about the sockets in the meantime: it may look for `waitingSeconds`. */
  readonly sockets: Promise<Outcome<SocketFacts>>
  /** All processes that may serve the ports, if they are known. */
  readonly suspects?: Promise<readonly number[] | undefined>
}

/** Follows packets from the interface to the socket, and the answers back to clients. */
export async function gatherPath(request: PathRequest, probes: Probes, whole: Deadline): Promise<PathFacts> {
  // Without the answers to these questions, the check still reports everything else.
  const deadline = withinSeconds(Math.max(5, whole.seconds / 2), whole)
  const { targets, interfaces, facing, isLocal } = request
  const began = deadline.elapsed()
  const first = await readCounters(probes)
  const findLink = (names: readonly string[]) => interfaces.find(({ name }) => names.includes(name))
  const vips = [...new Set(targets.flatMap(({ method, vip }) => (method === 'NAT' ? [] : (vip ?? []))))]
  const served = vips.filter(isLocal).flatMap((address): Served[] => {
    const link = findLink(facing[address] ?? [])
    const isTunnelled = targets.every(({ vip, method }) => vip !== address || method === 'TUN') || undefined
    return link === undefined ? [] : [{ address, link, isTunnelled }]
  })
  // Health checks of the directors use the address of the real server.
  const rips = new Set(targets.flatMap(({ method, rip }) => (method === 'NAT' ? [] : (rip ?? []))))
  const checked = [...rips].flatMap((address): Served[] => {
    const link = interfaces.find(each => hasAddress(each, address))
    return link === undefined ? [] : [{ address, link, onlyNear: true }]
  })
  const redirected = targets.flatMap(({ vip = '', method, redirect }): Served[] => {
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
      findBeyond([...served, ...redirected], routing, probes),
      findCrowdedConntrack(probes),
      findMissingIpv6(missing, request, [...links], probes),
      findBusyProcesses(targets, request.suspects, probes, deadline),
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
  const waits = sockets.ok && sockets.value.sockets.some(({ waiting }) => waiting !== undefined)
  const hasDropped = (counter: string): boolean => (first.get(counter) ?? 0) > 0
  const isSuspicious =
    hasDropped('TCPReqQFullDrop') ||
    beyond.some(each => mayDrop(each, first)) ||
    (hasDropped('IPReversePathFilter') && paths.some(({ arrival }) => arrival?.ok === false))
  if (!waits && !isSuspicious && conntrack === undefined) return facts
  // The check has often taken this time already.
  if (isSuspicious) await pause(Math.max(0, lookingMs - (deadline.elapsed() - began)), deadline)
  return { ...facts, rises: compareCounters(first, await readCounters(probes)) }
}

/** Routers between two hosts of the internet. The default is 64. */
const minTtl = 30

function unlessEmpty<T>(list: readonly T[]): readonly T[] | undefined {
  return list.length > 0 ? list : undefined
}

/** The time between two looks at the counters. */
const lookingMs = 1000

/** The setting may drop packets, and such packets have been dropped since the start of the host: worth a second look. */
function mayDrop({ family, leaves }: Beyond, counters: Counters): boolean {
  const names =
    leaves !== undefined
      ? ['IPReversePathFilter']
      : ['ListenDrops', family === 4 ? 'OutNoRoutes' : 'Ip6OutNoRoutes']
  return names.every(name => (counters.get(name) ?? 0) > 0)
}

/** The addresses of this real server behind NAT, each once, with a VIP of its family. */
function listBehindNat({ targets, gateways, interfaces }: PathRequest): BehindNat[] {
  // Options do not name the address of this host: it is that in the network of the gateway.
  const near = interfaces.flatMap(({ addresses }) =>
    addresses.filter(
      ({ address, prefix, scope }) =>
        scope === 'global' && gateways.some(each => isInSubnet(each, address, prefix)),
    ),
  )
  const found = new Map<string, BehindNat>()
  for (const { method, vip, rip: named } of targets) {
    const rip = named ?? near.find(({ family }) => family === parseAddress(vip ?? '')?.family)?.address
    if (method !== 'NAT' || rip === undefined || found.has(rip)) continue
    const link = interfaces.find(each => hasAddress(each, rip))
    const isSame = parseAddress(vip ?? '')?.family === parseAddress(rip)?.family
    if (link !== undefined) found.set(rip, { address: rip, link, vip: isSame ? vip : undefined })
  }
  return [...found.values()]
}

/** Interfaces that clients of other networks may use in vain: the default route is missing, or rp_filter expects them elsewhere. */
async function findBeyond(
  served: readonly Served[],
  { find, refusing, hasPolicies }: Routing,
  probes: Probes,
): Promise<Beyond[]> {
  const plain = served.filter(({ isTunnelled }) => isTunnelled !== true)
  const links = new Map(
    plain.map(({ address, link }) => [`${link.name} ${familyOf(address)}`, { address, link }]),
  )
  const found = [...links.values()].map(async ({ address, link: { name: link } }): Promise<Beyond[]> => {
    const family = familyOf(address)
    const leaves = find(family === 4 ? '0.0.0.0' : '::')?.device
    // Then the counters may show answers to banned hosts, or another table has the default route.
    if (leaves === undefined) return refusing.has(family) || hasPolicies ? [] : [{ family, link }]
    if (leaves === link || family === 6) return []
    const rpFilter = await readSetting(link, 'rp_filter', probes)
    const isStrict = rpFilter.ok && effective(rpFilter.value) === 1
    return isStrict ? [{ family, link, leaves, rpFilter: rpFilter.value }] : []
  })
  return (await Promise.all(found)).flat()
}

/** undefined if the table is at most half full, or if this host does not track connections. */
async function findCrowdedConntrack(probes: Probes): Promise<PathFacts['conntrack']> {
  const { count, max } = (await readConntrack(probes)) ?? {}
  if (!count?.ok || !max?.ok || max.value <= 0 || count.value * 2 <= max.value) return undefined
  return { count: count.value, max: max.value }
}

/**
 * Why IPv6 VIPs cannot work on this host; undefined if IPv6 is on.
 * @param links the interfaces to the directors
 */
async function findMissingIpv6(
  missing: readonly string[],
  { likely, interfaces }: PathRequest,
  links: readonly Interface[],
  probes: Pick<Probes, 'readFile'>,
): Promise<Ipv6Facts | undefined> {
  const vips = [...new Set([...missing, ...likely])]
  if (vips.length === 0) return undefined
  const settings = await Promise.all(
    ['lo', ...links.map(({ name }) => name)].map(async name => {
      const setting = await readDisableIpv6(name, probes)
      return [name, setting.ok ? setting.value : setting.kind === 'missing' ? undefined : 0] as const
    }),
  )
  const off = settings.filter(([, value]) => value !== 0)
  if (off.length === 0) {
    // IPv6 is on, and the VIP is here: the address of the real server has been lost.
    const bare = links.filter(
      each => !each.addresses.some(({ family, scope }) => family === 6 && scope === 'global'),
    )
    const held = likely.filter(vip => holdingsOf(vip, interfaces).length > 0)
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
