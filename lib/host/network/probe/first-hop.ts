/**
 * Examines this host's route and neighbour entry for an address that does not respond, to find out whether this host itself
 * is the reason.
 */

import type { Deadline } from '@lvs/plugin'
import { familyOf } from '#addresses/address.ts'
import { isInSubnet, networkOf } from '#addresses/subnet.ts'
import type { Probes } from '#probes/probes.ts'
import { singlePing } from '#requests/ping/single-ping.ts'
import { macsOf } from '../arp/round.ts'
import { type Interface, isLoopback, isRunning } from '../parse/interface.ts'
import { findNeighbourEntry, isPermanent, type Neighbour } from '../parse/neighbour.ts'
import { type MatchedRoute, parseRouteError } from '../parse/route.ts'
import { matchRoute, readInterfaces } from './iproute.ts'
import { readNeighbours } from './neighbours.ts'

/** Where the packets of this host for an address go first. Plain JSON. */
export interface FirstHop {
  readonly address: string
  /** Set if this host has no route, or one that discards the packets. */
  readonly lack?: 'no route' | 'blackhole' | 'prohibit' | 'unreachable'
  readonly route?: MatchedRoute
  /** The network of this host in which the packets start: `192.0.2.0/24`. */
  readonly network?: string
  /** The neighbour entry of the router, or of the address itself if it is on the link. */
  readonly neighbour?: Neighbour
  /** The interface whose network contains the address, although the route leads to a router. */
  readonly ownLink?: string
  /** True if the address answers ping on `ownLink`, but not by the route. */
  readonly answersDirectly?: boolean
  /** Set if this host itself stops the packets for the address before they reach the interface, as a firewall does. */
  readonly isHeld?: true
  /** The MAC addresses that answer ARP, if the neighbour entry is permanent. Missing if this user may not send ARP requests. */
  readonly macs?: readonly string[]
  /** Set if a host on this link answers ARP for the address, so that it is up. */
  readonly answersArp?: true
  /** The MAC address that answers for the address, if the entry of this host had another one. The reply has corrected the entry. */
  readonly movedTo?: string
}

type NeededProbes = Pick<Probes, 'command' | 'findProgram' | 'ping' | 'thisHost' | 'isKnownStale'>

/**
 * Examines the first hop to an address that has not responded.
 * It tests each suspicion, because a strange route or entry may be intended.
 * With `scope` set to `this host`, it skips `answersArp`, which costs two programs and a second.
 */
export async function findFirstHop(
  address: string,
  probes: NeededProbes,
  deadline: Deadline,
  scope?: 'this host',
): Promise<FirstHop | undefined> {
  const [route, interfaces] = await Promise.all([
    matchRoute(address, probes, deadline),
    readInterfaces(probes, deadline),
  ])
  if (!route.ok)
    return route.kind === 'unreachable'
      ? { address, lack: parseRouteError(route.text) ?? 'no route' }
      : undefined
  const { gateway, device } = route.value
  const findNeighbour = async () => {
    const neighbours = await readNeighbours(probes, deadline, 'with times')
    const next = gateway ?? address
    return neighbours.ok ? findNeighbourEntry(neighbours.value, next, device) : 'unknown'
  }
  const neighbour = await findNeighbour()
  if (neighbour === 'unknown') return { address, route: route.value }
  const link = interfaces.ok ? interfaces.value.find(({ name }) => name === device) : undefined
  const source =
    link?.addresses.find(
      own => own.scope === 'global' && isInSubnet(gateway ?? address, own.address, own.prefix),
    ) ?? link?.addresses.find(own => own.scope === 'global' && own.family === familyOf(address))
  const hop = {
    address,
    route: route.value,
    neighbour,
    network: source && networkOf(source.address, source.prefix),
  }
  const ownLink = interfaces.ok && gateway !== undefined ? findLink(address, interfaces.value) : undefined
  if (ownLink !== undefined) {
    return { ...hop, ownLink, answersDirectly: await isBypassBetter(address, ownLink, probes, deadline) }
  }
  if (isUnused(neighbour) && link !== undefined && needsNeighbours(link)) {
    const reply = await probes.ping(singlePing(address), deadline)
    const now = reply.ok ? await findNeighbour() : 'unknown'
    if (now !== 'unknown' && isUnused(now)) return { ...hop, isHeld: true }
  }
  if (neighbour?.mac === undefined) return hop
  const isFixed = isPermanent(neighbour.state)
  // `isKnownStale`: the entry is known to be wrong. An ARP request would correct it, and so hide the fault from the next run.
  if (!isFixed && (gateway !== undefined || scope === 'this host' || (await probes.isKnownStale?.(address))))
    return hop
  const macs = await probeNeighbourMacs(neighbour, probes, deadline)
  if (isFixed) return { ...hop, macs }
  if (macs?.[0] === undefined) return hop
  return macs.includes(neighbour.mac) ? { ...hop, answersArp: true } : { ...hop, movedTo: macs[0] }
}

/** Seconds within which a neighbour entry counts as recently updated. This is longer than a snapshot takes. */
const recentSeconds = 3

/**
 * True if the neighbour entry is missing or has been stale for a while.
 * The kernel resolves a neighbour, or verifies an old entry, as soon as a packet passes the firewall.
 * So right after a packet was sent, an unused entry shows that it did not pass.
 */
function isUnused(neighbour: Neighbour | undefined): boolean {
  if (neighbour === undefined) return true
  // Two hosts that claim the address renew the entry all the time, whatever this host sends.
  const { state, updated = Infinity } = neighbour
  return state === 'STALE' && updated > recentSeconds
}

function needsNeighbours({ flags }: Interface): boolean {
  return !['NOARP', 'LOOPBACK', 'POINTOPOINT'].some(flag => flags.includes(flag))
}

/** The interface whose network contains the address. */
function findLink(address: string, interfaces: readonly Interface[]): string | undefined {
  const isWide = ({ family, prefix }: Interface['addresses'][number]) => prefix < (family === 4 ? 32 : 128)
  return interfaces.find(
    link =>
      isRunning(link) &&
      !isLoopback(link) &&
      link.addresses.some(own => isWide(own) && isInSubnet(address, own.address, own.prefix)),
  )?.name
}

/** True if the address answers a ping sent directly on the link, but not one sent by the route. */
async function isBypassBetter(
  target: string,
  source: string,
  probes: NeededProbes,
  deadline: Deadline,
): Promise<boolean> {
  const request = { target, packets: 2, interval: 0.3, seconds: 2, size: 56 }
  const [byRoute, directly] = await Promise.all([
    probes.ping(request, deadline),
    probes.ping({ ...request, source, direct: true }, deadline),
  ])
  const isAnswered = (reply: typeof byRoute) => reply.ok && reply.value.received > 0
  return isAnswered(directly) && !isAnswered(byRoute)
}

/** The MAC addresses that answer for a neighbour; undefined if this user may not send ARP requests. */
export async function probeNeighbourMacs(
  { address, device }: Pick<Neighbour, 'address' | 'device'>,
  probes: NeededProbes,
  deadline: Deadline,
): Promise<readonly string[] | undefined> {
  const { probeArp, probeNdisc, findArping } = await import('../arp/send-requests.ts')
  const request = { address, interface: device, count: 1 }
  if (familyOf(address) === 6) {
    const round = await probeNdisc('ndisc6', request, probes, deadline)
    return round.ok ? macsOf(round.value) : undefined
  }
  const arping = await findArping('arping', probes, deadline)
  if (!arping.ok) return undefined
  const round = await probeArp(arping.value, { ...request, quiet: false }, probes, deadline)
  return round.ok ? macsOf(round.value) : undefined
}
