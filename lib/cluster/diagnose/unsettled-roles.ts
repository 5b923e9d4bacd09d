/** Finds out whether the VRRP roles of a cluster are broken or changing, so that a failover cannot be fully predicted. */

import { findPriority, isSameTracker, listWatches } from '@lvs/host/simulation'
import type { Cluster } from '#model/cluster.ts'
import { findRole } from '#model/hosts.ts'
import { contradictsRoles } from '#predict/doubts.ts'
import { hasKeepalived } from '#predict/other-servers.ts'

/** Lists the reasons why the roles of the directors are broken or changing. `stuck` instances need a restart of keepalived. */
export function* listUnsettledRoles(cluster: Cluster): Generator<string> {
  const { situation, directors, leaderships, problems } = cluster
  for (const { name, keepalived } of situation.directors) {
    if (keepalived === 'host down') yield `${name} is down`
    if (keepalived === 'unknown' && problems.some(({ host }) => host === name))
      yield `the roles of ${name} are unknown`
    if (keepalived === 'stopped' && hasKeepalived(cluster.findDirector(name)))
      yield `keepalived is not running on ${name}`
  }
  for (const { host } of problems.filter(contradictsRoles))
    yield `the VIPs of ${host} may not follow its roles`
  for (const director of situation.directors) {
    // A script that only the leader of a database passes always fails on the other directors.
    const failing = director.failing.filter(({ name }) => !leaderships.some(({ script }) => script === name))
    for (const watch of director.model.instances.flatMap(listWatches))
      if (failing.some(ref => isSameTracker(ref, watch)))
        yield `${watch.name} already fails on ${director.name}`
  }
  const vipOwners = Map.groupBy(
    directors.flatMap(({ instances }) => instances.or([]).flatMap(({ held }) => held)),
    vip => vip,
  )
  for (const { name: host, instances, stuck } of directors)
    for (const instance of instances.or([])) {
      const { name, held, notHeld, isJustTaken } = instance
      if (findRole(instance) === 'FAULT' || stuck.includes(name)) yield `${name} is in FAULT state on ${host}`
      if (isJustTaken) yield `${host} has just become MASTER of ${name}`
      for (const vip of [...held, ...notHeld]) {
        const { length } = vipOwners.get(vip) ?? []
        if (length > 1) yield `several directors have ${vip}`
        if (length === 0 && cluster.findVip(vip).isCertain) yield `no director has ${vip}`
      }
    }
  yield* listDueTakeovers(cluster)
}

/**
 * Lists the directors that have come back, and will take a VIP when their preempt_delay has ended.
 * The first VIP identifies an instance across directors. Without a MASTER, no priority exceeds the default of 255.
 */
function listDueTakeovers({ situation: { directors } }: Cluster): string[] {
  const all = directors.flatMap(({ name: host, model, instances }) =>
    model.instances.flatMap(({ name, candidate, vips: [vip] }) =>
      candidate ? { key: vip?.address ?? name, host, role: instances[name]?.role, candidate } : [],
    ),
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
    .map(({ host }) => `${host} waits for its preempt_delay`)
}
