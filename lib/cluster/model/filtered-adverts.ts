/** Decides whether the firewall of a director drops the VRRP adverts of another director. */

import { findNamed } from '@lvs/host/data'
import { type AddressRange, contains, readAddressRange } from '@lvs/host/firewall'
import type { HostView, Instance } from '#wire/answer.ts'
import type { SentProblem } from '#wire/report.ts'

/**
 * Returns the problems of those firewall rules of a director that drop the multicast adverts of another director.
 * The agent sends each such rule with the senders that it drops, but does not know the addresses of the other directors.
 */
export function listAdvertDrops(
  { host, instances = [], advertFilter }: HostView,
  views: readonly HostView[],
): SentProblem[] {
  if (advertFilter === undefined) return []
  const known = advertFilter.senders
    .map(text => ({ text, span: readAddressRange(text) }))
    .toSorted((one, other) => sizeOf(one.span) - sizeOf(other.span))
  // The smallest listed network that contains a source address stands for it. '' stands for all other addresses.
  const classify = (source: string) =>
    known.find(({ span }) => contains(span, readAddressRange(source)))?.text ?? ''
  const others = views.flatMap(view => (view.host === host ? [] : (view.instances ?? [])))
  return advertFilter.drops.flatMap(({ instance, senders, problem }) => {
    const own = findNamed(instances, instance)
    const isDropped = ({ sources = [] }: Instance) =>
      sources.length > 0 && sources.every(source => senders.includes(classify(source)))
    if (own === undefined || !others.some(other => arePartners(own, other) && isDropped(other))) return []
    return problem
  })
}

function sizeOf({ first, last }: AddressRange): number {
  return typeof first === 'bigint' && typeof last === 'bigint'
    ? Number(last - first)
    : Number(last) - Number(first)
}

/** True if these are the same instance on two directors. Its name may differ, but not its VIPs. */
export function arePartners(one: Instance, other: Instance): boolean {
  const vips = new Set(listInstanceVips(one))
  return vips.size === 0 ? one.name === other.name : listInstanceVips(other).some(vip => vips.has(vip))
}

/** The VIPs of an instance, whether its director has them or not. */
export function listInstanceVips({ held, notHeld }: Instance): string[] {
  return [...held, ...notHeld]
}
