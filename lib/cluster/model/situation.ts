/** Converts what the agents have reported into the initial state of the failover simulation. */

import { hasNamed } from '@lvs/host/data'
import {
  type InstanceState,
  type SimulatedDirector as Simulated,
  type SimulatedCluster,
  simulateEvent,
  type TrackerRef,
} from '@lvs/host/simulation'
import type { Instance, TrackerState } from '#wire/answer.ts'
import { findRole } from './hosts.ts'
import { listFollowers } from './leaderships.ts'
import type { ClusterParts, Director, Leadership, ObservedInstance } from './parts.ts'

/** Returns the present roles, failing trackers and IPVS tables of all directors. */
export function makeSituation(parts: ClusterParts): SimulatedCluster {
  return addFollowers(
    { directors: parts.directors.map(director => readDirector(director, parts)) },
    parts.leaderships,
  )
}

function readDirector(director: Director, parts: ClusterParts): Simulated {
  const { name, model, description, keepalived, isUp } = director
  const instances = director.instances.or([])
  const runs = keepalived.or(undefined)
  const table = director.table.or(undefined)
  const failing = listFailing(director)
  const deafTo = listBlockedAdvertSenders(director, parts)
  return {
    name,
    model,
    addresses: description?.addresses ?? [],
    keepalived: runs === undefined ? (isUp.or(true) ? 'unknown' : 'host down') : runs ? 'running' : 'stopped',
    instances: Object.fromEntries(instances.flatMap(instance => readInstance(instance, director))),
    failing,
    // The trackers whose state is unknown. `past` is absent if the agent has no log of the instance.
    unseen: keepDistinct(
      instances.flatMap(instance => (instance.past ? [] : listUnloggedTrackers(instance))),
    ).filter(tracker => !hasNamed(failing, tracker.name)),
    ...(deafTo.length > 0 && { deafTo }),
    table: table && [...table.values()],
    kernel: director.kernel.or(undefined),
    links: director.links,
  }
}

function readInstance({ name, role, standing }: Instance, { stuck }: Director): [string, InstanceState][] {
  if (role === 'stopped' || role === 'unknown') return []
  // A failing tracker without a weight means FAULT. The log omits that state if the script has failed since the start.
  const isBarred =
    standing?.trackers.some(tracker => tracker.state === 'fails' && tracker.weight === 0) ||
    stuck.includes(name)
  return [
    [name, { role: role === 'BACKUP' && isBarred ? 'FAULT' : role, priority: standing?.effectivePriority }],
  ]
}

function listFailing({ instances, failing }: Director): TrackerRef[] {
  const logged = instances
    .or([])
    .flatMap(({ standing }) => standing?.trackers.filter(tracker => tracker.state === 'fails') ?? [])
  return keepDistinct([...logged, ...failing])
}

/**
 * Returns the trackers of an instance whose state is unknown, because the log shows neither a success nor a failure.
 * One without a weight only counts for a BACKUP, because a MASTER proves that it passes.
 * It omits interfaces, whose state the kernel shows, and trackers that keepalived ignores.
 */
export function listUnloggedTrackers(instance: ObservedInstance): TrackerState[] {
  return (instance.standing?.trackers ?? []).filter(
    ({ state, kind, weight, ignoredFor }) =>
      state === 'unknown' &&
      kind !== 'interface' &&
      !ignoredFor &&
      (weight !== 0 || findRole(instance) === 'BACKUP'),
  )
}

function keepDistinct(trackers: readonly TrackerRef[]): TrackerRef[] {
  return [...new Map(trackers.map(({ kind, name }) => [`${kind} ${name}`, { kind, name }])).values()]
}

/** Returns the directors whose adverts a firewall keeps from this one. */
function listBlockedAdvertSenders(director: Director, { directors }: ClusterParts): string[] {
  const [other, third] = directors.filter(each => each !== director)
  // `lostAdverts` only has the direction and not the other host, so it needs a cluster of exactly two directors.
  if (other === undefined || third !== undefined) return []
  return director.lostAdverts.includes('in') || other.lostAdverts.includes('out') ? [other.name] : []
}

/**
 * Lets each leader script fail on each director that is not MASTER, unless it is known to pass there. Such a script only passes
 * on the leader of a database, but neither keepalived.conf nor an old log shows its failure on a follower.
 */
export function addFollowers(
  situation: SimulatedCluster,
  leaderships: readonly Leadership[],
): SimulatedCluster {
  let result: SimulatedCluster = situation
  for (const { script, members } of leaderships) {
    for (const { name: director, model, instances, failing, keepalived } of situation.directors) {
      const own = listFollowers(model, script)
      const isStandby =
        keepalived === 'running' &&
        own.length > 0 &&
        own.every(({ name }) => instances[name]?.role !== 'MASTER') &&
        !members.some(({ host, role }) => host === director && role === 'leader')
      if (isStandby && !hasNamed(failing, script))
        result = simulateEvent(result, {
          kind: 'fails',
          director,
          tracker: { kind: 'script', name: script },
        }).after
    }
  }
  return result
}
