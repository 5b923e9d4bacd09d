import { allVipsOf, type ConflictFacts, type InstanceFacts } from './facts.ts'
import type { MacOwner } from './mac-owner.ts'

/** With use_vmac a VIP has the virtual MAC of its VRRP instance, whichever director is MASTER. */

export function instanceOf(vip: string, { instances }: ConflictFacts): InstanceFacts | undefined {
  return instances.find(each => allVipsOf(each).includes(vip))
}

/**
 * Virtual routers that should not answer for the VIP. If its own answers too, the others of the same keepalived.conf may
 * answer: keepalived sets arp_ignore only for IPv4, so the vmac interfaces of a host answer for each other.
 */
export function listForeign(vip: string, owners: readonly MacOwner[], facts: ConflictFacts): MacOwner[] {
  const own = instanceOf(vip, facts)?.vrid
  if (own === undefined) return []
  const routers = owners.filter(({ kind }) => kind === 'virtual')
  const allowed = routers.some(({ vrid }) => vrid === own) ? facts.instances.map(({ vrid }) => vrid) : []
  return routers.filter(({ vrid }) => vrid !== undefined && !allowed.includes(vrid))
}

/** One for each host: the virtual routers of one keepalived.conf count as one, and so do those with the same VRID. */
export function mergeRouters(owners: readonly MacOwner[], { instances }: ConflictFacts): MacOwner[] {
  const ours = new Set(instances.map(({ vrid }) => vrid))
  const keys = owners.map(({ vrid, mac }) => (vrid === undefined ? mac : ours.has(vrid) ? 'ours' : vrid))
  return owners.filter((_, at) => keys.indexOf(keys[at] ?? '') === at)
}
