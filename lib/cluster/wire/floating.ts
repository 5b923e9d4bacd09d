/** Determines from the views of the directors which of them has a floating address: one that a script moves, not keepalived. */

import { findNamed } from '@lvs/host/data'
import type { FloatingAddress } from '@lvs/objects/plan'
import type { HostView, Instance } from './answer.ts'

/** What one director shows of a floating address. */
export interface FloatingAddressState {
  readonly host: string
  readonly instance: Instance
  /** True if the address is on an interface. undefined: the agent does not list its addresses. */
  readonly isBound: boolean | undefined
  /** True if the director gets the packets of the address. If all directors have it, or none, only the role shows that. */
  readonly isHeld: boolean | undefined
}

/** Returns the instance that a floating address follows: the one that the site file names, or else the only one. */
export function findInstance<Named extends { readonly name: string }>(
  { instance }: FloatingAddress,
  instances: readonly Named[],
): Named | undefined {
  if (instance !== undefined) return findNamed(instances, instance)
  return instances.length === 1 ? instances[0] : undefined
}

export function listFloatingStates(
  floating: FloatingAddress,
  views: readonly HostView[],
): FloatingAddressState[] {
  return views.flatMap(({ host, instances = [], addresses }) => {
    const instance = findInstance(floating, instances)
    if (instance === undefined) return []
    const isBound = addresses?.includes(floating.address)
    const isMaster = instance.role === 'unknown' ? undefined : instance.role === 'MASTER'
    // `floating.bound` says which directors should have the address on an interface: `master`, `all` or `none`.
    return { host, instance, isBound, isHeld: floating.bound === 'master' ? isBound : isMaster }
  })
}

/** True unless exactly one director is MASTER, and holds the address. False if no director shows whether it holds it. */
export function isUnsettled(floating: FloatingAddress, views: readonly HostView[]): boolean {
  const known = listFloatingStates(floating, views).filter(({ isHeld }) => isHeld !== undefined)
  const vipOwners = known.filter(({ isHeld }) => isHeld)
  const isWrong = ({ instance: { role }, isHeld }: FloatingAddressState) =>
    role !== 'unknown' && (role === 'MASTER') !== isHeld
  return known.length > 0 && (vipOwners.length !== 1 || known.some(isWrong))
}
