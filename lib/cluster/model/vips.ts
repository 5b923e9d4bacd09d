/** Builds the VIPs of the cluster model: which directors have each one, according to their agents. */

import { namesOf } from '@lvs/host/data'
import { uniq } from 'es-toolkit/array'
import type { HostView } from '#wire/answer.ts'
import { type FloatingAddressState, listFloatingStates } from '#wire/floating.ts'
import type { Layout } from '#wire/layout.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import { observeUp } from './hosts.ts'
import { type ClusterParts, Observation, type Vip } from './parts.ts'

/** The statement of one director about whether it has a VIP. */
type Claim = Pick<FloatingAddressState, 'host' | 'instance' | 'isHeld'>

/** Returns a function that finds a VIP by its address. That includes the floating addresses of the site file. */
export function indexVips(snapshot: Snapshot): ClusterParts['findVip'] {
  const { layout, reports } = snapshot
  const views = orderViews(snapshot)
  const claims = listClaims(layout, views)
  const pings = Map.groupBy(
    reports.filter(({ check }) => check === 'check_vip_ping'),
    ({ host }) => host,
  )
  const alive = layout.directors.filter(({ name }) => {
    const isOwn = ({ host }: { readonly host: string }) => host === name
    return observeUp(snapshot.views.find(isOwn), reports.filter(isOwn)).or(true)
  })
  const makeVip = (address: string): Vip => {
    const own = claims.get(address) ?? []
    const instances = new Map(own.toReversed().map(({ host, instance }) => [host, instance]))
    const isCertain = !layout.isOneHost && alive.every(({ name }) => instances.has(name))
    const hasMaster = own.some(({ instance }) => instance.held.length > 0)
    // Without VRRP, any number of directors may have it.
    const active = views.flatMap(({ host, ownVips }) => (ownVips?.includes(address) ? host : []))
    const states = pings.get(address)?.flatMap(({ state }) => (state === 'UNKNOWN' ? [] : state)) ?? []
    return {
      address,
      floating: layout.floating?.find(each => each.address === address),
      holders: uniq([...own.flatMap(({ host, isHeld }) => (isHeld ? host : [])), ...active]),
      instances,
      isCertain,
      hasMaster: new Observation(hasMaster || (isCertain ? false : undefined)),
      answersPing: new Observation(states.length === 0 ? undefined : states.includes('OK')),
    }
  }
  const known = new Map<string, Vip>()
  return (address = '') => known.getOrInsertComputed(address, makeVip)
}

/**
 * Returns the views of the directors in their configured order.
 * The order of the responses must not decide which VIP owner is named first.
 */
export function orderViews({ layout, views }: Snapshot): HostView[] {
  return layout.directors.flatMap(({ name }) => views.filter(({ host }) => host === name))
}

function listClaims({ floating = [] }: Layout, ordered: readonly HostView[]): Map<string, Claim[]> {
  const claims = new Map<string, Claim[]>()
  for (const { host, instances = [] } of ordered) {
    for (const instance of instances) {
      for (const vip of instance.held) claims.getOrInsert(vip, []).push({ host, instance, isHeld: true })
      for (const vip of instance.notHeld) claims.getOrInsert(vip, []).push({ host, instance, isHeld: false })
    }
  }
  for (const each of floating) {
    for (const { host, instance, isHeld } of listFloatingStates(each, ordered)) {
      if (isHeld === undefined) continue
      // The instance does not list a floating address. Put it into `held`, so that `hasMaster` sees it.
      const held = isHeld || instance.role === 'MASTER' ? [each.address] : instance.held
      claims.getOrInsert(each.address, []).push({ host, instance: { ...instance, held }, isHeld })
    }
  }
  return claims
}

/** True if no director that has responded has this VIP, but another one may. */
export function hasUnseenVipOwner({ holders, isCertain }: Vip): boolean {
  return holders.length === 0 && !isCertain
}

/** The directors that have one of the VIPs. */
export function listVipOwners({ directors, vips }: ClusterParts): string[] {
  return namesOf(directors).filter(name => vips.some(({ holders }) => holders.includes(name)))
}
