/** The instances whose roles are broken or changing. */

import { groupAlike } from '@lvs/checks/core'
import { findPriority, isSameTracker, listWatches } from '@lvs/checks/simulation'
import type { Cluster } from '#model/cluster.ts'
import { findRole } from '#model/hosts.ts'
import { contradictsRoles } from '#predict/doubts.ts'
import { listVipAddresses } from '#predict/moves.ts'
import { hasKeepalived } from '#predict/other-servers.ts'

/** The VIPs whose failover is not predicted: the result would only repeat a fault, or would be over in a moment. */
export interface UnsettledVips {
  /** Absent: all of them. */
  readonly vips?: readonly string[] | undefined
  readonly reason: string
}

export function* listUnsettledVips(cluster: Cluster): Generator<UnsettledVips> {
  const { situation, directors, leaderships, problems } = cluster
  for (const { name, keepalived } of situation.directors) {
    if (keepalived === 'host down') yield { reason: `${name} is down` }
    if (keepalived === 'unknown' && problems.some(({ host }) => host === name))
      yield { reason: `the roles of ${name} are unknown` }
    if (keepalived === 'stopped' && hasKeepalived(cluster.findDirector(name)))
      yield { reason: `keepalived is not running on ${name}` }
  }
  for (const { host, about } of problems.filter(contradictsRoles))
    yield { vips: about.vips, reason: `the VIPs of ${host} may not follow its roles` }
  for (const director of situation.directors) {
    const failing = director.failing.filter(({ name }) => !leaderships.some(({ script }) => script === name))
    for (const instance of director.model.instances) {
      const tracker = listWatches(instance).find(watch => failing.some(each => isSameTracker(each, watch)))
      if (tracker !== undefined)
        yield {
          vips: listVipAddresses([instance]),
          reason: `${tracker.name} already fails on ${director.name}`,
        }
    }
  }
  const holders = Map.groupBy(
    directors.flatMap(({ instances }) => instances.or([]).flatMap(({ held }) => held)),
    vip => vip,
  )
  for (const { name: host, instances, stuck } of directors)
    for (const instance of instances.or([])) {
      const { name, held, notHeld, isJustTaken } = instance
      const vips: string[] = [...held, ...notHeld]
      if (findRole(instance) === 'FAULT' || stuck.includes(name))
        yield { vips, reason: `${name} is in FAULT state on ${host}` }
      if (isJustTaken) yield { vips, reason: `${host} has just become MASTER of ${name}` }
      for (const vip of vips) {
        const { length } = holders.get(vip) ?? []
        if (length > 1) yield { vips: [vip], reason: `several directors have ${vip}` }
        if (length === 0 && cluster.findVip(vip).isCertain)
          yield { vips: [vip], reason: `no director has ${vip}` }
      }
    }
  yield* listDueTakeovers(cluster)
}

/** A director has come back, and takes its VIPs when its preempt_delay has ended. */
function listDueTakeovers({ situation: { directors } }: Cluster): UnsettledVips[] {
  const all = directors.flatMap(({ name: host, model, instances }) =>
    model.instances.flatMap(instance => {
      const { name, candidate } = instance
      const vips: string[] = listVipAddresses([instance])
      return candidate ? { key: vips[0] ?? name, host, vips, role: instances[name]?.role, candidate } : []
    }),
  )
  const masters = new Map(
    all.flatMap(({ key, role, candidate }) => (role === 'MASTER' ? [[key, findPriority(candidate)]] : [])),
  )
  return all
    .filter(
      ({ key, role, candidate }) =>
        role === 'BACKUP' &&
        candidate.preemptDelay &&
        !candidate.nopreempt &&
        findPriority(candidate) > (masters.get(key) ?? 255),
    )
    .map(({ host, vips }) => ({ vips, reason: `${host} waits for its preempt_delay` }))
}

/** The VIPs of some unrest, with those that a sync group or a script may move along. */
export function listMovingVips(
  unsettled: readonly UnsettledVips[],
  { directors, vips: all }: Cluster,
): Set<string> {
  const moving = new Set(unsettled.flatMap(({ vips = [] }) => vips))
  for (const { model } of directors)
    for (const members of groupAlike(model.instances, each => each.candidate?.group ?? each)) {
      const vips: string[] = listVipAddresses(members)
      if (vips.some(vip => moving.has(vip))) for (const vip of vips) moving.add(vip)
    }
  for (const { address, floating } of all) if (floating) moving.add(address)
  return moving
}
