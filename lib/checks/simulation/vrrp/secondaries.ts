/**
 * The first IPv4 address of a subnet on an interface is its primary one. Unless promote_secondaries is 1, the kernel removes all
 * others with it, and keepalived does not notice that.
 */
import { isInSubnet, networkOf } from '#core/subnet.ts'
import type { DescribedInstance, DescribedModel } from '#parsers/keepalived/configuration.ts'
import type { Director, Situation } from '../situation.ts'
import { hasSwitch } from './adverts.ts'
import type { Course, VipCourse } from './course.ts'

/** Several VIPs of a director with the same interface, network and prefix length. */
interface Subnet {
  readonly device: string
  readonly vips: readonly string[]
  /** Absent if it is unknown which VIP came first. */
  readonly primary?: string
  /** The director has reported that no other address is primary, and that the kernel promotes none. */
  readonly isSeen: boolean
}

/** A VIP that a director lacks afterwards, although its instance is MASTER. */
interface LostVip {
  readonly director: string
  readonly vip: string
  /** The VIP that takes it along. */
  readonly primary: string
  readonly isCertain: boolean
}

/** Corrects a course that has only followed the roles. */
export function dropSecondaries(before: Situation, course: Course): Course {
  if (before.directors.every(each => listSubnets(each).length === 0)) return course
  const courseOf = new Map(course.vips.flatMap(each => each.vips.map(vip => [vip, each] as const)))
  const losses = before.directors.flatMap((director, at) => {
    const { model } = course.after.directors[at] ?? director
    return listSubnets(director).flatMap(subnet =>
      promotes(model, subnet.device) ? [] : findLosses(director, subnet, courseOf),
    )
  })
  const lossOf = new Map(losses.map(each => [each.vip, each]))
  const directors = course.after.directors.map(each => {
    const own = losses.filter(({ director, isCertain }) => director === each.name && isCertain)
    return own.length === 0 && each.lostVips === undefined
      ? each
      : { ...each, lostVips: own.map(({ vip }) => vip) }
  })
  return { after: { directors }, vips: course.vips.flatMap(each => split(each, lossOf)) }
}

function findLosses(
  { name, lostVips = [] }: Director,
  { vips, primary, isSeen }: Subnet,
  courseOf: ReadonlyMap<string, VipCourse>,
): LostVip[] {
  const held = vips.filter(vip => courseOf.get(vip)?.before.includes(name))
  // After a short vacancy, keepalived has added the VIP again.
  const stays = (vip: string) => {
    const { after = [], vacant } = courseOf.get(vip) ?? {}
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

function split(course: VipCourse, lossOf: ReadonlyMap<string, LostVip>): VipCourse[] {
  if (course.doubt !== undefined || !course.vips.some(vip => lossOf.has(vip))) return [course]
  return [...Map.groupBy(course.vips, vip => lossOf.get(vip)?.primary).values()].map(vips => {
    const loss = lossOf.get(vips[0] ?? '')
    if (loss === undefined) return { ...course, vips }
    const { director, primary, isCertain } = loss
    if (!isCertain) return { ...course, vips, doubt: { director, kind: 'secondary', subject: primary } }
    const after = course.after.filter(each => each !== director)
    return { ...course, vips, after, obstacles: [{ director, kind: 'secondary', primary }] }
  })
}

/** keepalived sets promote_secondaries itself. */
function promotes({ instances }: DescribedModel, device: string): boolean {
  return instances.some(each => each.interface?.value === device && hasSwitch(each, 'promote_secondaries'))
}

const known = new WeakMap<DescribedModel, WeakMap<object, readonly Subnet[]>>()

/** The subnets in which a VIP may be the primary address. Each failure asks for them. */
function listSubnets(director: Director): readonly Subnet[] {
  return known
    .getOrInsertComputed(director.model, () => new WeakMap())
    .getOrInsertComputed(director.links ?? director.addresses, () => findSubnets(director))
}

function findSubnets({ model, links, addresses }: Director): Subnet[] {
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
    const link = links?.find(each => each.device === device)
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
