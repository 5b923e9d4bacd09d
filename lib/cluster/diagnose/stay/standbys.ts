/** Computes the election of keepalived between the holder of a VIP and each standby. */

import { type Defeat, findDefeat, findPowerless, suggestWeight } from '../../../simulation/vrrp/election.ts'
import { findPriority } from '../../../simulation/vrrp/priority.ts'
import type { Cluster } from '../../model/cluster.ts'
import type { Instance, Standing, TrackerState } from '../../wire/answer.ts'
import type { Holder } from './holder.ts'

/** Why one standby does not take over. */
export type Verdict =
  | { readonly kind: 'standby-unable'; readonly standby: string; readonly role: 'FAULT' | 'stopped' | 'down' }
  | { readonly kind: 'standby-fails-too'; readonly standby: string; readonly trackers: Trackers }
  | { readonly kind: 'preempt-delay'; readonly standby: string; readonly seconds: number }
  | Blocked

/** The standby does not win the election. */
export interface Blocked extends Pick<Defeat, 'instance' | 'master' | 'backup'> {
  /** `group-member`: `instance` is another member of the sync group, and does not track them. */
  readonly kind: Defeat['kind'] | 'group-member'
  readonly standby: string
  readonly trackers: Trackers
  /** With this weight, the first tracker would move the VIP. */
  readonly neededWeight: number
  /** The trackers are not known to fail: the priorities are those that a failure would cause. */
  readonly isForeseen?: true
}

export type Trackers = readonly [TrackerState, ...TrackerState[]]
export function some(trackers: readonly TrackerState[]): Trackers | undefined {
  const [first, ...others] = trackers
  return first && [first, ...others]
}

/** The other directors, except those that are known not to have the instance. */
export function listStandbys({ name, instance }: Holder, cluster: Cluster): string[] {
  return cluster.directors.flatMap(({ name: host, instances }) =>
    host !== name &&
    (instances.or(undefined) === undefined || findRival(instance, host, cluster) !== undefined)
      ? host
      : [],
  )
}

function findRival(
  { name, held: [vip] }: Instance,
  host: string,
  { findDirector }: Cluster,
): Instance | undefined {
  return findDirector(host)
    ?.instances.or([])
    .find(each => (vip === undefined ? each.name === name : each.notHeld.includes(vip)))
}

/** Each member with its rival; undefined unless all are known. */
function listRivals({ members }: Holder, standby: string, cluster: Cluster) {
  const rivals = members.flatMap(each => {
    const backup = findRival(each, standby, cluster)?.standing
    return backup === undefined ? [] : { instance: each.name, master: each.standing, backup }
  })
  return rivals.length === members.length ? rivals : undefined
}

/** What keeps a standby from taking over while these trackers fail on the holder. */
export function elect(
  holder: Holder,
  standby: string,
  trackers: Trackers,
  cluster: Cluster,
): Verdict | undefined {
  const rival = findRival(holder.instance, standby, cluster)
  const isDown = cluster.findDirector(standby)?.isUp.or(true) === false
  if (rival === undefined) return isDown ? { kind: 'standby-unable', standby, role: 'down' } : undefined
  if (rival.role === 'FAULT' || rival.role === 'stopped')
    return { kind: 'standby-unable', standby, role: rival.role }
  const failing = rival.standing?.trackers.filter(({ state }) => state === 'fails') ?? []
  // If a script has failed since the start, the log does not mention the FAULT state.
  if (failing.some(({ weight }) => weight === 0)) return { kind: 'standby-unable', standby, role: 'FAULT' }
  const rivals = listRivals(holder, standby, cluster)
  if (rivals === undefined) return undefined
  const findCurrent = (each: Standing) =>
    each.effectivePriority ?? findPriority(each, ({ state }) => state === 'fails')
  const obstacle = findDefeat(
    rivals.map(({ instance, master, backup }) => ({
      instance,
      master: findCurrent(master),
      backup: findCurrent(backup),
      nopreempt: backup.nopreempt,
    })),
  )
  if (obstacle === undefined) {
    const seconds = Math.max(...rivals.map(({ backup }) => backup.preemptDelay ?? 0))
    return seconds > 0 ? { kind: 'preempt-delay', standby, seconds } : undefined
  }
  const there = some(failing.filter(({ weight }) => weight !== 0))
  return there === undefined
    ? toBlocked(obstacle, standby, trackers, holder)
    : { kind: 'standby-fails-too', standby, trackers: there }
}

/** What would keep a healthy standby from taking over if all trackers failed on the holder. */
export function foresee(holder: Holder, standby: string, cluster: Cluster): Blocked | undefined {
  const found = findPowerless(listRivals(holder, standby, cluster) ?? [])
  const trackers = some(found?.trackers ?? [])
  return found && trackers && { ...toBlocked(found.obstacle, standby, trackers, holder), isForeseen: true }
}

function toBlocked(obstacle: Defeat, standby: string, trackers: Trackers, { members }: Holder): Blocked {
  const { instance, master, backup } = obstacle
  const own = members.find(({ name }) => name === instance)?.standing.trackers ?? []
  const isTracked = own.some(({ name }) => trackers.some(each => each.name === name))
  const kind = obstacle.kind === 'weight' && !isTracked ? 'group-member' : obstacle.kind
  return {
    kind,
    standby,
    trackers,
    instance,
    master,
    backup,
    neededWeight: suggestWeight(trackers[0], obstacle),
  }
}
