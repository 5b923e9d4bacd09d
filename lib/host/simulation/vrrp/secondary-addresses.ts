/** Finds the VIPs that the kernel removes together with the first address of their network, without promote_secondaries. */

import { isInSubnet, networkOf } from '#addresses/subnet.ts'
import type { DescribedInstance, DescribedModel } from '#keepalived-conf/configuration.ts'
import type { SimulatedCluster, SimulatedDirector } from '../cluster-state.ts'
import { hasSwitch } from './adverts.ts'
import type { FailoverResult, VipFailoverResult } from './failover-result.ts'

/**
 * Several VIPs of a director with the same interface, network and prefix length.
 * The first IPv4 address of a subnet on an interface is its primary one.
 * Unless promote_secondaries is 1, the kernel removes all others with it, and keepalived does not notice that.
 */
interface Subnet {
  readonly device: string
  readonly vips: readonly string[]
  /** Absent if it is unknown which VIP came first. */
  readonly primary?: string
  /** True if the director has reported that no other address is primary, and that the kernel promotes none. */
  readonly isSeen: boolean
}

/** A VIP that a director lacks afterwards, although its instance is MASTER. */
interface LostVip {
  readonly director: string
  readonly vip: string
  /** The primary VIP whose removal also removes this one. */
  readonly primary: string
  readonly isCertain: boolean
}

/** Corrects a result that has only followed the roles: the kernel removes secondary VIPs together with their primary one. */
export function dropSecondaries(before: SimulatedCluster, outcome: FailoverResult): FailoverResult {
  if (before.directors.every(director => listSubnets(director).length === 0)) return outcome
  const outcomeOf = new Map(outcome.vips.flatMap(result => result.vips.map(vip => [vip, result] as const)))
  const losses = before.directors.flatMap((director, at) => {
    const { model } = outcome.after.directors[at] ?? director
    return listSubnets(director).flatMap(subnet =>
      promotes(model, subnet.device) ? [] : findLosses(director, subnet, outcomeOf),
    )
  })
  const lossOf = new Map(losses.map(loss => [loss.vip, loss]))
  const directors = outcome.after.directors.map(simulatedDirector => {
    const vips = losses.filter(({ director, isCertain }) => director === simulatedDirector.name && isCertain)
    return vips.length === 0 && simulatedDirector.lostVips === undefined
      ? simulatedDirector
      : { ...simulatedDirector, lostVips: vips.map(({ vip }) => vip) }
  })
  return { after: { directors }, vips: outcome.vips.flatMap(vip => splitByLostVips(vip, lossOf)) }
}

function findLosses(
  { name, lostVips = [] }: SimulatedDirector,
  { vips, primary, isSeen }: Subnet,
  outcomeOf: ReadonlyMap<string, VipFailoverResult>,
): LostVip[] {
  const held = vips.filter(vip => outcomeOf.get(vip)?.before.includes(name))
  // After a short vacancy, keepalived has added the VIP again.
  const stays = (vip: string) => {
    const { after = [], vacant } = outcomeOf.get(vip) ?? {}
    return after.includes(name) && vacant === undefined
  }
  const isKnown = primary !== undefined && held.includes(primary)
  const leaving = (isKnown ? [primary] : held).find(vip => !stays(vip))
  return held.filter(stays).flatMap(vip => {
    const isLost = lostVips.includes(vip)
    if (leaving === undefined && !isLost) return []
    const isCertain = isLost || (isSeen && isKnown)
    return { director: name, vip, primary: leaving ?? primary ?? '', isCertain }
  })
}

function splitByLostVips(
  outcome: VipFailoverResult,
  lossOf: ReadonlyMap<string, LostVip>,
): VipFailoverResult[] {
  if (outcome.doubt !== undefined || !outcome.vips.some(vip => lossOf.has(vip))) return [outcome]
  return [...Map.groupBy(outcome.vips, vip => lossOf.get(vip)?.primary).values()].map(vips => {
    const loss = lossOf.get(vips[0] ?? '')
    if (loss === undefined) return { ...outcome, vips }
    const { director, primary, isCertain } = loss
    if (!isCertain) return { ...outcome, vips, doubt: { director, kind: 'secondary', subject: primary } }
    const after = outcome.after.filter(each => each !== director)
    return { ...outcome, vips, after, obstacles: [{ director, kind: 'secondary', primary }] }
  })
}

/** True if keepalived itself sets promote_secondaries on this interface. */
function promotes({ instances }: DescribedModel, device: string): boolean {
  return instances.some(
    instance => instance.interface?.value === device && hasSwitch(instance, 'promote_secondaries'),
  )
}

const known = new WeakMap<DescribedModel, WeakMap<object, readonly Subnet[]>>()

/** Returns the subnets in which a VIP may be the primary address. They are cached, because each simulated failure needs them. */
function listSubnets(director: SimulatedDirector): readonly Subnet[] {
  return known
    .getOrInsertComputed(director.model, () => new WeakMap())
    .getOrInsertComputed(director.links ?? director.addresses, () => findSubnets(director))
}

function findSubnets({ model, links, addresses }: SimulatedDirector): Subnet[] {
  const all = model.instances.flatMap(instance =>
    instance.vips.flatMap(({ family, address, prefix, device = instance.interface?.value }) => {
      // keepalived always sets promote_secondaries on an interface of its own.
      const isOnOwn = instance.ownInterface !== undefined && isOnInterface(instance, device)
      if (family === 6 || prefix === 32 || device === undefined || isOnOwn) return []
      return { address, prefix, device, network: networkOf(address, prefix) ?? '', instance }
    }),
  )
  return [...Map.groupBy(all, ({ device, network }) => `${device} ${network}`).values()].flatMap(same => {
    const [first, second] = same
    if (first === undefined || second === undefined) return []
    const { address, prefix, device, network, instance } = first
    const subnet = { device, vips: same.map(each => each.address) }
    const link = links?.find(link => link.device === device)
    if (link === undefined) {
      // Most directors have an address in the subnet of their VIPs, so only evidence raises a doubt.
      const source = isOnInterface(instance, device) ? instance.unicastSource?.value : undefined
      const own = addresses.length > 0 ? addresses : source === undefined ? [] : [source]
      const isForeign = own.length > 0 && !own.some(each => isInSubnet(each, address, prefix))
      return isForeign ? { ...subnet, isSeen: false } : []
    }
    const present = link.addresses.flatMap(([each, length]) =>
      networkOf(each, length) === network ? each : [],
    )
    if (link.promotes || present.some(each => !subnet.vips.includes(each))) return []
    const primary = present.length === 1 ? present[0] : undefined
    return { ...subnet, primary, isSeen: link.promotes === false }
  })
}

function isOnInterface(instance: DescribedInstance, device: string | undefined): boolean {
  return device === instance.interface?.value || device === instance.ownInterface
}
