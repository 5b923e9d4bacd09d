/**
 * Finds VIPs that are on a link of a director, but outside its networks.
 * Such a VIP need not be routed, because one link can carry several subnets.
 */

import { macsOf, readNeighbours, readRoute } from '@lvs/host/network'
import { valueIfOk } from '@lvs/host/probes'
import { openStored, storedFiles } from '@lvs/host/state'
import { remaining } from '@lvs/plugin'
import { instanceOf, type RoutedVip, type VipPlace } from '../../facts.ts'
import type { RequestContext } from '../../gather-context.ts'
import { mapVipsInParallel, planRound } from '../../plan.ts'
import { choosePlace } from './place.ts'
import { sendRequests } from './probe-vip.ts'

interface LinkedVip {
  readonly vip: string
  readonly place: { readonly ok: true; readonly value: VipPlace }
}

/**
 * Sends one request for each VIP, on the interface that keepalived.conf gives it. Returns the VIPs that belong to that link
 * (`onLink`), and the rest (`routed`). `total` is the number of all VIPs, for which time must remain afterwards.
 */
export async function searchLinks(
  outside: readonly RoutedVip[],
  total: number,
  context: RequestContext,
): Promise<{ readonly routed: readonly RoutedVip[]; readonly onLink: readonly LinkedVip[] }> {
  const { options, deadline } = context
  const spare: number = remaining(deadline) / 1000 - planRound(total, options.count, 0).needed
  if (!planRound(outside.length, 1, spare).enough) return { routed: outside, onLink: [] }
  const once: RequestContext = { ...context, options: { ...options, count: 1 } }
  const routers = new Map<string, Promise<readonly string[]>>()
  const stored = openStored<string[]>(storedFiles.vipsOnLink, '', context.probes)
  const known = new Set(outside.length > 0 ? await stored.load() : [])
  const found = await mapVipsInParallel(outside, vip => searchLink(vip, routers, known, once))
  const onLink: LinkedVip[] = found.filter(each => 'place' in each)
  const seen = known.union(new Set(onLink.map(({ vip }) => describeSetup(vip, context))))
  if (seen.size > known.size) await stored.save([...seen].slice(-maxSaved))
  return { routed: found.filter(each => 'held' in each), onLink }
}

const maxSaved = 2_000

/** Describes how keepalived.conf sets up a VIP. After a change of that, earlier replies prove nothing. */
function describeSetup(vip: string, { instances }: RequestContext): string {
  const { devices, interface: main, vrid, unicast } = instanceOf(vip, instances) ?? {}
  return `${vip} ${devices?.[vip] ?? main} ${vrid} ${unicast ? 'unicast' : 'multicast'}`
}

/**
 * Probes one VIP on its configured interface.
 * `routers` caches the MACs of routers by address and interface, because many VIPs share one.
 * `known` has the VIPs for which a host on the link has replied in an earlier run. Their silence is a fault.
 */
async function searchLink(
  routed: RoutedVip,
  routers: Map<string, Promise<readonly string[]>>,
  known: ReadonlySet<string>,
  context: RequestContext,
): Promise<RoutedVip | LinkedVip> {
  const { vip, held } = routed
  const { instances, interfaces, probes, deadline } = context
  const instance = instanceOf(vip, instances)
  const device: string | undefined = instance?.devices?.[vip] ?? instance?.interface
  // A VIP of this list that this host has is on an interface without ARP, such as lo. So it does not matter who would reply.
  if (held || device === undefined || !interfaces.ok) return routed
  const route = await readRoute(vip, probes, deadline)
  const place = choosePlace(vip, device, undefined, interfaces.value, route)
  if (!place.ok || !place.value.running) return routed
  const gateway: string | undefined = valueIfOk(route)?.gateway
  const [round, ofRouter = []] = await Promise.all([
    sendRequests(vip, place.value, context),
    gateway === undefined
      ? undefined
      : routers.getOrInsertComputed(`${gateway} ${device}`, () => findMacs(gateway, place.value, context)),
  ])
  if (!round.ok) return routed
  // In a cloud, or with proxy ARP, the router replies for each address behind it.
  const isAnswered: boolean = macsOf(round.value).some(mac => !ofRouter.includes(mac))
  const isLost: boolean = round.value.replies === 0 && known.has(describeSetup(vip, context))
  return isAnswered || isLost ? { vip, place } : { ...routed, askedOn: device }
}

async function findMacs(
  router: string,
  place: VipPlace,
  context: RequestContext,
): Promise<readonly string[]> {
  const table = await readNeighbours(context.probes, context.deadline)
  const known: string[] = (table.ok ? table.value : []).flatMap(({ address, mac }) =>
    address === router ? (mac ?? []) : [],
  )
  if (known.length > 0) return known
  const round = await sendRequests(router, place, context)
  return round.ok ? macsOf(round.value) : []
}
