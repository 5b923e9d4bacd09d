import { addressesOf, familyOf } from '#addresses/address.ts'
import type { DescribedInstance } from './configuration.ts'

/** The same VRRP instance in the files of two directors. */
export type InstancePair = readonly [own: DescribedInstance, peer: DescribedInstance]

/** The VRRP instances of two directors that belong together, and those that only one director has. */
interface Matched {
  readonly pairs: readonly InstancePair[]
  readonly ownOnly: readonly DescribedInstance[]
  readonly peerOnly: readonly DescribedInstance[]
}

/** The address family of an instance: that of its VIPs, or of its unicast addresses. */
function findFamily({ vips, unicastSource, unicastPeers }: DescribedInstance): 4 | 6 {
  const vip = vips.find(({ excluded }) => !excluded) ?? vips[0]
  if (vip !== undefined) return vip.family
  const address = unicastSource?.value ?? unicastPeers[0]?.value ?? ''
  return familyOf(address)
}

/**
 * The keys by which two instances are paired, the most reliable first. Each step only pairs instances that are unique: a
 * renamed instance is found by its VRID, one with a mistyped VRID by its name or its VIPs.
 * Names of interfaces come last, because they may differ between two hosts.
 */
const pairingKeys: readonly ((instance: DescribedInstance) => string | undefined)[] = [
  each => `${findFamily(each)} ${each.routerId?.value} ${each.name} ${each.interface?.value}`,
  each => `${findFamily(each)} ${each.routerId?.value} ${each.name}`,
  each => `${findFamily(each)} ${each.routerId?.value} ${joinVips(each)}`,
  each => `${findFamily(each)} ${each.routerId?.value} ${each.interface?.value}`,
  each => `${findFamily(each)} ${each.routerId?.value}`,
  each => `${findFamily(each)} ${each.name}`,
  each => (each.vips.length === 0 ? undefined : joinVips(each)),
  each => each.vips[0]?.address,
]

function joinVips({ vips }: DescribedInstance): string {
  return addressesOf(vips).toSorted().join(' ')
}

/** Pairs the instances of two directors, in linear time. */
export function matchInstances(
  own: readonly DescribedInstance[],
  peer: readonly DescribedInstance[],
): Matched {
  const pairs: InstancePair[] = []
  let [ownOnly, peerOnly] = [own, peer]
  for (const likeness of pairingKeys) {
    const found = matchBy(likeness, ownOnly, peerOnly)
    pairs.push(...found)
    const taken = new Set(found.flat())
    ownOnly = ownOnly.filter(each => !taken.has(each))
    peerOnly = peerOnly.filter(each => !taken.has(each))
  }
  const order = new Map(own.map((each, at) => [each, at]))
  return { pairs: pairs.toSorted(([a], [b]) => (order.get(a) ?? 0) - (order.get(b) ?? 0)), ownOnly, peerOnly }
}

function matchBy(
  likeness: (instance: DescribedInstance) => string | undefined,
  own: readonly DescribedInstance[],
  peer: readonly DescribedInstance[],
): InstancePair[] {
  const others = Map.groupBy(peer, likeness)
  const ours = Map.groupBy(own, likeness)
  return [...ours].flatMap(([key, [first, ...more]]) => {
    const [other, ...moreOthers] = others.get(key) ?? []
    if (key === undefined || first === undefined || other === undefined) return []
    return more.length > 0 || moreOthers.length > 0 ? [] : [[first, other] as const]
  })
}
