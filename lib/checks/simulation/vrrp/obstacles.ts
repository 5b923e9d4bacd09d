/** Reads from the final state of a machine why the VIPs are not where they should be. */
import { uniqueBy } from '#core/lists.ts'
import type { Mark } from '#core/mark.ts'
import type { Watch } from '#parsers/keepalived/candidate.ts'
import type { Tracked } from '../situation.ts'
import { findRefusal } from './adverts.ts'
import type { Before } from './before.ts'
import type { Obstacle } from './course.ts'
import { type Contest, findDefeat, toObstacle } from './election.ts'
import type { Lot, Seat } from './layout.ts'
import { isAccepted, isLive, type Machine, type Node } from './machine.ts'
import { findEffect } from './priority.ts'
import { type EventPlan, type Happening, nodeOf, stanceOf } from './steps.ts'
import { findTrackers, isSameTracker, keyOf, listUses, listWatches } from './trackers.ts'
import type { Fate } from './trial.ts'

export interface Ending {
  readonly before: Before
  readonly plan: EventPlan
  readonly machine: Machine
  readonly event: Happening
  /** For each unit that uses the tracker of the event, how it does so. */
  readonly uses: ReadonlyMap<readonly Seat[], Watch>
}

export function findUses(seats: readonly Seat[], event: Happening): Ending['uses'] {
  const uses = new Map<readonly Seat[], Watch>()
  if (event.kind !== 'fails' && event.kind !== 'recovers') return uses
  for (const { director, instance, unit } of seats) {
    if (director !== event.director) continue
    const use = listUses(instance).find(each => isSameTracker(each, event.tracker))
    if (use !== undefined && (!uses.has(unit) || !use.ignoredFor)) uses.set(unit, use)
  }
  return uses
}

export function listObstacles(
  lot: Lot,
  { after, isRestless }: Pick<Fate, 'after' | 'isRestless'>,
  ending: Ending,
): Obstacle[] {
  const { before, machine, event, uses } = ending
  const isReplaced = (seat: Seat): boolean =>
    event.kind === 'reloads' && seat.director === event.director && !seat.isNext
  const nodes = lot.claims.flatMap(({ seat }) => (isReplaced(seat) ? [] : nodeOf(before, machine, seat)))
  const holders = nodes.filter(({ seat }) => after.includes(seat.director))
  if (holders.length > 1 || isRestless) return explainSplit(holders, ending)
  const [holder] = holders
  if (holder !== undefined && (event.kind !== 'fails' || !uses.has(holder.seat.unit)))
    return explainLateness(holder, nodes, ending)
  const others = [...before.world.reports.keys()].filter(
    name => name !== (holder?.seat.director ?? (event.kind === 'reloads' ? undefined : event.director)),
  )
  return others.flatMap(name => {
    const node = nodes.find(({ seat }) => seat.director === name)
    return explainStandby(name, node, holder, ending) ?? []
  })
}

function at({ director }: Seat, mark: Mark | undefined): Pick<Obstacle, 'place'> {
  return mark === undefined ? {} : { place: { director, mark } }
}

/** Each holder but the best one should have yielded. */
function explainSplit(holders: readonly Node[], { before }: Ending): Obstacle[] {
  const ranked = holders.toSorted((one, other) => other.condition.priority - one.condition.priority)
  const explain = (sender: Node, receiver: Node): Obstacle | undefined => {
    const link = receiver.incoming.find(({ from }) => from === sender)
    const refusal =
      link === undefined ? findRefusal(sender.seat, receiver.seat, before.world.assumption) : link.refusal
    if (refusal === undefined) return undefined
    const { reason, own, theirs, mark, blamesSender } = refusal
    // A reload has brought the difference.
    const isNew = sender.seat.isNext && !blamesSender
    const newMark = isNew ? findRefusal(receiver.seat, sender.seat, before.world.assumption)?.mark : undefined
    const blamed = blamesSender || isNew ? sender.seat : receiver.seat
    const place =
      reason === 'packet filter' ? {} : at(blamed, (isNew ? newMark : mark) ?? blamed.instance.mark)
    return {
      kind: 'deaf',
      director: receiver.seat.director,
      sender: sender.seat.director,
      reason,
      own,
      theirs,
      ...place,
    }
  }
  return ranked.slice(1).flatMap((node, index): Obstacle | [] => {
    const better = ranked.slice(0, index + 1)
    const deaf = [
      ...better.map(each => explain(each, node)),
      ...better.map(each => explain(node, each)),
    ].find(each => each !== undefined)
    const mate = node.unit.find(each => each !== node)?.seat
    if (deaf !== undefined || mate === undefined) return deaf ?? []
    return {
      kind: 'sync group',
      director: node.seat.director,
      instance: mate.instance.name,
      ...at(mate, mate.instance.mark),
    }
  })
}

/** A director with the better priority takes over late, or a new priority does not move the VIPs. */
function explainLateness(holder: Node, nodes: readonly Node[], { before, event }: Ending): Obstacle[] {
  const { seat, changes } = holder
  const hasPreempted =
    changes.length > 0 &&
    nodes.some(each => each.role === 'BACKUP' && stanceOf(before, each.seat).role === 'MASTER')
  const slowest = (hasPreempted ? holder.unit : []).reduce(
    (one, other) => (other.settings.preemptDelay > one.settings.preemptDelay ? other : one),
    holder,
  )
  const seconds = slowest.settings.preemptDelay
  if (hasPreempted && seconds > 0 && (changes.at(-1) ?? 0) >= seconds) {
    const place = at(seat, slowest.seat.instance.candidate?.conduct?.delayMark)
    return [{ kind: 'preempt delay', director: seat.director, seconds, ...place }]
  }
  if (event.kind !== 'reloads') return []
  return nodes
    .filter(
      ({ role, settings, condition }) =>
        role === 'BACKUP' && settings.nopreempt && condition.priority > holder.condition.priority,
    )
    .map(({ seat: { director, instance }, seat: own, condition: { priority: backup } }) => ({
      ...toObstacle(
        { kind: 'nopreempt', instance: instance.name, master: holder.condition.priority, backup },
        { director, holder: seat.director },
      ),
      ...at(own, instance.nopreempt),
    }))
}

/** A member of a unit, and a MASTER that it hears. */
interface Duel extends Contest {
  readonly member: Node
  readonly from: Node
}

/** All members of a sync group have the same. */
const setbacks = new WeakMap<Ending, Map<readonly Node[], { failing: Tracked[]; defeat: Duel | undefined }>>()

function listContests(member: Node): Duel[] {
  return member.incoming
    .filter(link => isLive(link) && isAccepted(link))
    .map(({ from }) => ({
      instance: member.seat.instance.name,
      master: from.condition.priority,
      backup: member.condition.priority,
      nopreempt: member.settings.nopreempt || undefined,
      member,
      from,
    }))
}

function explainStandby(
  director: string,
  node: Node | undefined,
  holder: Node | undefined,
  ending: Ending,
): Obstacle | undefined {
  const { keepalived, model } = ending.before.world.reports.get(director)?.director ?? {}
  // A dead host could not send its configuration.
  if (keepalived === 'host down' && model?.instances.length === 0) return { kind: keepalived, director }
  if (node === undefined) return { kind: 'no such instance', director }
  if (node.role === 'off') return { kind: keepalived === 'host down' ? keepalived : 'stopped', director }
  const use = holder && ending.uses.get(holder.seat.unit)
  if (holder !== undefined && use?.ignoredFor !== undefined)
    return { kind: 'tracker ignored', director, reason: use.ignoredFor, ...at(holder.seat, use.mark) }
  const setback = setbacks
    .getOrInsertComputed(ending, () => new Map())
    .getOrInsertComputed(node.unit, unit => ({
      failing: node.role === 'FAULT' ? listFailing(unit, ending, true) : [],
      defeat: findDefeat(unit.flatMap(listContests)),
    }))
  if (node.role === 'FAULT') return { kind: 'FAULT', director, failing: setback.failing }
  const defeat = findDefeat([
    ...listContests(node),
    ...(setback.defeat === undefined ? [] : [setback.defeat]),
  ])
  if (defeat === undefined) return undefined
  const { instance, member, from } = defeat
  if (holder === undefined || use === undefined || from.unit !== holder.unit)
    return member === node
      ? undefined
      : { kind: 'sync group', director, instance, ...at(member.seat, member.seat.instance.mark) }
  const own = listWatches(from.seat.instance).find(each => isSameTracker(each, use) && !each.ignoredFor)
  const failing: Tracked[] = listFailing([member], ending, false)
  return {
    ...toObstacle(defeat, { director, holder: holder.seat.director }, own, failing),
    ...(defeat.kind === 'nopreempt'
      ? at(member.seat, member.seat.instance.nopreempt)
      : at(holder.seat, (own ?? use).mark)),
  }
}

/** The failed trackers that cause the FAULT state, or those that lower the priority. */
function listFailing(nodes: readonly Node[], { plan }: Ending, causesFault: boolean): Tracked[] {
  const found = nodes.flatMap(({ seat }) =>
    listWatches(seat.instance).filter(watch => {
      const key = keyOf(watch)
      const now = findEffect(watch, plan.readAfter(seat, key))
      const healthy = findEffect(watch, findTrackers(seat.host.model).get(key)?.healthy ?? 0)
      return causesFault ? now === 'FAULT' : Number(now) < Number(healthy)
    }),
  )
  return uniqueBy(found, keyOf).map(({ kind, name }) => ({ kind, name }))
}
