/** Follows the VIPs through a series of simulated events, and describes where they move. */

import { addressesOf } from '@lvs/host/addresses'
import { findMax, findNamed } from '@lvs/host/data'
import type { DescribedInstance } from '@lvs/host/keepalived-conf'
import {
  type Event,
  type SecondsRange,
  type ServiceAnchors,
  type SimulatedCluster,
  type SimulatedDirector,
  simulateEvent,
  type TrackerRef,
  type VipFailoverResult,
} from '@lvs/host/simulation'
import { joinWords } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { Cluster } from '#model/cluster.ts'
import type { Vip } from '#model/parts.ts'
import { findInstance } from '#wire/floating.ts'
import { formatSeconds } from './sentences.ts'

/** What happens to the VIPs of an instance in a series of events. */
export interface Move extends VipFailoverResult {
  /** The trackers that have failed for these VIPs. */
  readonly failed: readonly { readonly director: string; readonly tracker: TrackerRef }[]
}

/**
 * Simulates the events one after the other. Returns the last state, and one move for each group of VIPs that move together.
 * A move has the owners `before` the first event and `after` the last one, and the times of all events add up.
 */
export function simulateEvents(
  cluster: Cluster,
  events: readonly Event[],
): { readonly after: SimulatedCluster; readonly vips: readonly Move[] } {
  let after: SimulatedCluster = cluster.situation
  let moves: readonly Move[] = []
  for (const event of events) {
    const simulated = simulateEvent(after, event)
    const earlierMoves = indexCourses(moves)
    after = simulated.after
    moves = simulated.vips.map(result => {
      // A script that stops keepalived does so after a delay. That adds to the time without a VIP owner (`vacant`).
      const delay: SecondsRange | undefined =
        event.kind === 'stops' && hasMoved(result) ? event.delay : undefined
      const delayed: VipFailoverResult = delay ? { ...result, vacant: add(result.vacant, delay) } : result
      // `isTracked`: the instance of these VIPs tracks what has failed.
      const failed = event.kind === 'fails' && delayed.isTracked ? [event] : []
      const [earlierMove] =
        earlierMoves.size === 0 ? [] : listKeys(delayed).flatMap(key => earlierMoves.get(key) ?? [])
      return earlierMove === undefined ? { ...delayed, failed } : join(earlierMove, { ...delayed, failed })
    })
  }
  return { after, vips: explainUnchanged(moves, cluster).map(move => addFloating(move, cluster)) }
}

/** Returns a director in a simulated situation. `Cluster.findDirector` returns what was observed, which no event changes. */
export function findSimulated({ directors }: SimulatedCluster, host: string): SimulatedDirector | undefined {
  return findNamed(directors, host)
}

/** Returns an event that changes nothing, because no instance tracks a script without a name. */
export function makeIdleEvent({ situation }: Cluster): Event {
  return {
    kind: 'recovers',
    director: situation.directors[0]?.name ?? '',
    tracker: { kind: 'script', name: '' },
  }
}

/**
 * Adds the obstacles of VIPs that already have no single owner. An event only explains the VIPs that it concerns, so this
 * simulates a reload of the same file, which concerns all and changes nothing.
 */
function explainUnchanged(moves: readonly Move[], { situation }: Cluster): readonly Move[] {
  const isUnexplained = (move: Move) =>
    move.after.length !== 1 && move.obstacles.length === 0 && !hasMoved(move)
  if (!moves.some(isUnexplained)) return moves
  const present = presentResults.getOrInsertComputed(situation, ({ directors }) => {
    const running = directors.filter(({ keepalived }) => keepalived === 'running').slice(0, 1)
    const results = running.flatMap(
      ({ name, model }) => simulateEvent(situation, { kind: 'reloads', director: name, model }).vips,
    )
    return indexCourses(results)
  })
  return moves.map(move =>
    isUnexplained(move)
      ? { ...move, obstacles: present.get(listKeys(move)[0] ?? '')?.obstacles ?? [] }
      : move,
  )
}

const presentResults = new WeakMap<SimulatedCluster, ReadonlyMap<string, VipFailoverResult>>()

/** Returns the keys by which the results of successive events are matched: the VIPs, or else the instance. */
export function listKeys({ vips, instance }: VipFailoverResult): readonly string[] {
  return vips.length > 0 ? vips : [`instance ${instance}`]
}

/**
 * Joins two successive moves of the same VIPs. The times are: until the owners are final (`settled`), without an owner
 * (`vacant`), and with several (`shared`). The first `obstacles` to a takeover stay if the second has none and moves nothing.
 */
function join(first: Move, second: Move): Move {
  return {
    ...second,
    before: first.before,
    settled: add(first.settled, second.settled),
    vacant: add(first.vacant, second.vacant),
    shared: add(first.shared, second.shared),
    obstacles: second.obstacles.length > 0 || hasMoved(second) ? second.obstacles : first.obstacles,
    doubt: first.doubt ?? second.doubt,
    failed: [...first.failed, ...second.failed],
  }
}

function add(one: SecondsRange | undefined, other: SecondsRange | undefined): SecondsRange | undefined {
  return one && other ? { least: one.least + other.least, most: one.most + other.most } : (one ?? other)
}

/** Adds the floating addresses that a script moves to the MASTER of their instance. */
function addFloating(move: Move, cluster: Cluster): Move {
  const vips = findFollowers(cluster).get(move.instance)
  return vips === undefined ? move : { ...move, vips: [...move.vips, ...addressesOf(vips)] }
}

const knownFollowers = new WeakMap<Cluster['vips'], ReadonlyMap<string | undefined, readonly Vip[]>>()

/** Returns the floating addresses, by the name of the instance that they follow. */
function findFollowers({ vips, situation }: Cluster): ReadonlyMap<string | undefined, readonly Vip[]> {
  const instances = situation.directors[0]?.model.instances ?? []
  return knownFollowers.getOrInsertComputed(vips, () =>
    Map.groupBy(vips, ({ floating }) => floating && findInstance(floating, instances)?.name),
  )
}

/**
 * Returns the standbys of which exactly one takes over, if only chance or their addresses decide between them.
 * `outcomes` are the possible lists of owners. In a tie, each list is one director that did not have the VIPs before.
 */
export function listRivals({ doubt, before }: VipFailoverResult): readonly string[] | undefined {
  const { kind, outcomes = [] } = doubt ?? {}
  const isTie =
    (kind === 'race' || kind === 'address unknown') &&
    outcomes.length > 0 &&
    outcomes.every(
      ([holder, other]) => holder !== undefined && other === undefined && !before.includes(holder),
    )
  return isTie ? uniq(outcomes.flat()).toSorted() : undefined
}

/** Returns one list of moves for each standby that may win a tie. A tie in which it takes no part goes to its first rival. */
export function listVariants(moves: readonly Move[]): (readonly Move[])[] {
  const winners = new Set(moves.flatMap(move => listRivals(move) ?? []))
  if (winners.size === 0) return [moves]
  return [...winners].map(winner =>
    moves.map(move => {
      const rivals = listRivals(move)
      if (rivals === undefined) return move
      return { ...move, doubt: undefined, after: rivals.includes(winner) ? [winner] : rivals.slice(0, 1) }
    }),
  )
}

/** Names the VIP owners after the events: `lvs2`, `lvs2 or lvs3`, `lvs1 and lvs2`. Returns undefined if they are unknown. */
export function nameVipOwners(result: VipFailoverResult): string | undefined {
  if (result.doubt !== undefined) return listRivals(result)?.join(' or ')
  return joinWords(result.after) || 'no director'
}

export function hasMoved({ before, after }: Pick<VipFailoverResult, 'before' | 'after'>): boolean {
  return before.length !== after.length || before.some(each => !after.includes(each))
}

/**
 * Returns the seconds in which clients get no response, or undefined if there is no outage or it is permanent.
 * That is the time without an owner (`vacant`). If a tracker has failed, the service is down for the whole move (`settled`).
 */
export function findOutageSeconds(move: VipFailoverResult): SecondsRange | undefined {
  if (move.before.length === 0 || move.after.length === 0) return undefined
  if (!hasMoved(move)) return move.vacant
  return move.isTracked ? (move.settled ?? move.vacant) : move.vacant
}

/** Formats the longest time without a response. Returns undefined if it is too short to notice. */
export function formatLongestOutage(results: readonly VipFailoverResult[]): string | undefined {
  const seconds = findMax(results, result => findOutageSeconds(result)?.most)
  return seconds < 0.05 ? undefined : formatSeconds(seconds)
}

/** Returns the VIPs to name in a sentence, or the role if the instance has none. */
export function listNames({ vips, instance }: VipFailoverResult): readonly string[] {
  return vips.length > 0 ? vips : [`the role MASTER of ${instance}`]
}

/** Caches the result of `findLeaders`, because each simulated failure needs it. */
const knownLeaders = new WeakMap<Cluster['services'], ServiceAnchors>()

/**
 * Maps each service with a firewall mark to its VIP, and each on a floating address to the instance that it follows.
 * Only the site file knows these. "Leader" means what a service moves with, and has nothing to do with databases.
 */
export function findLeaders(cluster: Cluster): ServiceAnchors {
  return knownLeaders.getOrInsertComputed(cluster.services, () => {
    const floating = new Map(
      [...findFollowers(cluster)].flatMap(([name, vips]) => vips.map(({ address }) => [address, name])),
    )
    const leaders = new Map<string, string>()
    for (const { key, vip } of cluster.services) {
      const leader = vip && (floating.get(vip) ?? (key.startsWith('FWM') ? vip : undefined))
      if (leader) leaders.set(key, leader)
    }
    return leaders
  })
}

/** Maps each key of `listKeys` to its result. */
export function indexCourses<Result extends VipFailoverResult>(
  results: readonly Result[],
): Map<string, Result> {
  return new Map(results.flatMap(result => listKeys(result).map(key => [key, result] as const)))
}

export function listVipAddresses(instances: readonly DescribedInstance[]): string[] {
  return instances.flatMap(({ vips }) => addressesOf(vips))
}
