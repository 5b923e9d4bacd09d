/** Derives the role of a VRRP instance from which of its VIPs are on this host, and finds the log errors that concern it. */

import { familyOf } from '@lvs/host/addresses'
import type { LogError } from '@lvs/host/log'
import type { ExpectedGroup, ExpectedInstance, ExpectedVip, HeldVip } from '../facts.ts'
import type { LogFacts } from '../log/facts.ts'

export interface VipLocation {
  readonly vip: ExpectedVip
  /** undefined if the VIP is not on this host. */
  readonly holding: HeldVip | undefined
}

/**
 * The role of an instance according to its VIPs: MASTER if all of them are on this host, BACKUP if none is, `partly` if
 * some are. `unknown` if it has no VIPs.
 */
export type VipRole = 'MASTER' | 'BACKUP' | 'partly' | 'unknown'

/**
 * Finds the VIPs of an instance on this host.
 * A director that is also a real server always has them on lo or on a dummy interface.
 * They count there only if keepalived.conf names that interface.
 */
export function locateVips(instance: ExpectedInstance, holdings: readonly HeldVip[]): readonly VipLocation[] {
  return instance.vips.map(vip => {
    const device = vip.device ?? instance.interface
    const locations = holdings.filter(
      ({ address, quiet, interface: name }) => address === vip.address && (!quiet || name === device),
    )
    return { vip, holding: locations.find(({ interface: name }) => name === device) ?? locations[0] }
  })
}

export function heldVipsOf(locations: readonly VipLocation[]): HeldVip[] {
  return locations.flatMap(({ holding }) => holding ?? [])
}

export function roleOf(locations: readonly VipLocation[]): VipRole {
  const held = heldVipsOf(locations).length
  if (locations.length === 0) return 'unknown'
  return held === locations.length ? 'MASTER' : held === 0 ? 'BACKUP' : 'partly'
}

export function listIpv6Interfaces(instances: readonly ExpectedInstance[]): string[] {
  return instances.flatMap(({ interface: own, vips }) =>
    vips.flatMap(({ address, device = own }) => (familyOf(address) === 6 ? (device ?? []) : [])),
  )
}

/** The tracked scripts of an instance that have failed and not succeeded since. */
export function failedScriptsOf(
  { scripts = [] }: ExpectedInstance,
  { lasting = [] }: LogFacts,
): readonly LogError[] {
  return lasting.filter(({ id, subject }) => id === 'script-failed' && scripts.includes(subject ?? ''))
}

/** Returns the log error of an instance that accepts adverts with other VIPs than its own. */
export function findOtherVips({ name }: ExpectedInstance, { lasting = [] }: LogFacts): LogError | undefined {
  return lasting.find(({ id, subject }) => id === 'other-vips' && subject === name)
}

export function isSplit(roles: readonly VipRole[]): boolean {
  return roles.includes('MASTER') && roles.includes('BACKUP')
}

/** True if a change of role is under way: an instance has only some of its VIPs, or a sync group is split. */
export function isChangingRole(
  instances: readonly ExpectedInstance[],
  groups: readonly ExpectedGroup[],
  holdings: readonly HeldVip[],
): boolean {
  const roles = new Map(instances.map(instance => [instance.name, roleOf(locateVips(instance, holdings))]))
  return (
    [...roles.values()].includes('partly') ||
    groups.some(({ members }) => isSplit(members.flatMap(name => roles.get(name) ?? [])))
  )
}
