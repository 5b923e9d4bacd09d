/** Explains why a simulated election does not move a VIP, moves it late, or leaves it on two directors. */

import { uniqueBy } from '#data/lists.ts'
import type { LineMark } from '#data/mark.ts'
import type { DetailedTracker } from '#keepalived-conf/election-settings.ts'
import type { TrackerRef } from '../cluster-state.ts'
import { findRefusal } from './adverts.ts'
import { reportOf } from './assumed-state.ts'
import { findPreemptionBlocker, type PriorityComparison, toObstacle } from './election.ts'
import type { FailoverObstacle } from './failover-result.ts'
import type { ClaimedVips, DirectorInstance } from './layout.ts'
import { isAccepted, isLive, type SimulatedInstance, type VrrpMachine } from './machine.ts'
import type { PreEventState } from './pre-event-state.ts'
import { findEffect } from './priority.ts'
import { type EventPlan, initialStateOf, nodeOf, type SimulationEvent } from './steps.ts'
import { findTrackers, isSameTracker, keyOfTracker, listWatches } from './trackers.ts'
import type { VipTrialOutcome } from './trial.ts'

/** The final state of a simulation run. It shows why the VIPs are not where they should be. */
export interface FinalState {
  readonly before: PreEventState
  readonly plan: EventPlan
  readonly machine: VrrpMachine
  readonly event: SimulationEvent
  /** For each sync group or single instance that uses the tracker of the event: how it uses it. */
  readonly uses: ReadonlyMap<readonly DirectorInstance[], DetailedTracker>
}

export function listObstacles(
  claimed: ClaimedVips,
  { after, isRestless }: Pick<VipTrialOutcome, 'after' | 'isRestless'>,
  ending: FinalState,
): FailoverObstacle[] {
  const { before, machine, event, uses } = ending
  const isReplaced = (instance: DirectorInstance): boolean =>
    event.kind === 'reloads' && instance.director === event.director && !instance.isNext
  const nodes = claimed.claims.flatMap(({ member: instance }) =>
    isReplaced(instance) ? [] : nodeOf(before, machine, instance),
  )
  const vipOwners = nodes.filter(({ member: instance }) => after.includes(instance.director))
  if (vipOwners.length > 1 || isRestless) return explainSplit(vipOwners, ending)
  const [holder] = vipOwners
  if (holder !== undefined && (event.kind !== 'fails' || !uses.has(holder.member.unit)))
    return explainLateness(holder, nodes, ending)
  const others = [...before.world.reports.keys()].filter(
    name => name !== (holder?.member.director ?? (event.kind === 'reloads' ? undefined : event.director)),
  )
  return others.flatMap(name => {
    const node = nodes.find(({ member: instance }) => instance.director === name)
    return explainStandby(name, node, holder, ending) ?? []
  })
}

function at({ director }: DirectorInstance, mark: LineMark | undefined): Pick<FailoverObstacle, 'place'> {
  return mark === undefined ? {} : { place: { director, mark } }
}

/** Explains why several directors have the same VIPs. Each VIP owner but the best one should have yielded. */
function explainSplit(vipOwners: readonly SimulatedInstance[], { before }: FinalState): FailoverObstacle[] {
  const ranked = vipOwners.toSorted((one, other) => other.condition.priority - one.condition.priority)
  const explain = (sender: SimulatedInstance, receiver: SimulatedInstance): FailoverObstacle | undefined => {
    const link = receiver.incoming.find(({ from }) => from === sender)
    const refusal =
      link === undefined ? findRefusal(sender.member, receiver.member, before.world.assumption) : link.refusal
    if (refusal === undefined) return undefined
    const { own, theirs, mark, blamesSender } = refusal
    const { deafTo = [] } = reportOf(before.world.reports, receiver.member).director
    const isLost: boolean = refusal.reason === 'packet filter'
    const reason = isLost && !deafTo.includes(sender.member.director) ? 'unheard' : refusal.reason
    // If a reload of the sender has brought the difference, the line to blame is in its new file.
    const isNew = sender.member.isNext && !blamesSender
    const newMark = isNew
      ? findRefusal(receiver.member, sender.member, before.world.assumption)?.mark
      : undefined
    const blamed = blamesSender || isNew ? sender.member : receiver.member
    const place = isLost ? {} : at(blamed, (isNew ? newMark : mark) ?? blamed.instance.mark)
    return {
      kind: 'deaf',
      director: receiver.member.director,
      sender: sender.member.director,
      reason,
      own,
      theirs,
      ...place,
    }
  }
  return ranked.slice(1).flatMap((node, index): FailoverObstacle | [] => {
    const better = ranked.slice(0, index + 1)
    const deaf = [
      ...better.map(each => explain(each, node)),
      ...better.map(each => explain(node, each)),
    ].find(each => each !== undefined)
    const mate = node.unit.find(each => each !== node)?.member
    if (deaf !== undefined || mate === undefined) return deaf ?? []
    return {
      kind: 'sync group',
      director: node.member.director,
      instance: mate.instance.name,
      ...at(mate, mate.instance.mark),
    }
  })
}

/** Explains why a director with the better priority takes over late, or why a new priority does not move the VIPs. */
function explainLateness(
  vipOwner: SimulatedInstance,
  nodes: readonly SimulatedInstance[],
  { before, event }: FinalState,
): FailoverObstacle[] {
  const { member, changes } = vipOwner
  const hasPreempted =
    changes.length > 0 &&
    nodes.some(node => node.role === 'BACKUP' && initialStateOf(before, node.member).role === 'MASTER')
  const slowest = (hasPreempted ? vipOwner.unit : []).reduce(
    (one, other) => (other.settings.preemptDelay > one.settings.preemptDelay ? other : one),
    vipOwner,
  )
  const seconds = slowest.settings.preemptDelay
  if (hasPreempted && seconds > 0 && (changes.at(-1) ?? 0) >= seconds) {
    const place = at(member, slowest.member.instance.candidate?.conduct?.delayMark)
    return [{ kind: 'preempt delay', director: member.director, seconds, ...place }]
  }
  if (event.kind !== 'reloads') return []
  return nodes
    .filter(
      ({ role, settings, condition }) =>
        role === 'BACKUP' && settings.nopreempt && condition.priority > vipOwner.condition.priority,
    )
    .map(({ member: { director, instance }, member: own, condition: { priority: backup } }) => ({
      ...toObstacle(
        { kind: 'nopreempt', instance: instance.name, master: vipOwner.condition.priority, backup },
        { director, holder: member.director },
      ),
      ...at(own, instance.nopreempt),
    }))
}

/** The priority comparison between a member of a sync group and a MASTER whose adverts it accepts. */
interface MemberComparison extends PriorityComparison {
  readonly member: SimulatedInstance
  readonly from: SimulatedInstance
}

/** Caches why a sync group cannot take over, because that is the same for all its members. */
const setbacks = new WeakMap<
  FinalState,
  Map<readonly SimulatedInstance[], { failing: TrackerRef[]; defeat: MemberComparison | undefined }>
>()

function listPriorityComparisons(member: SimulatedInstance): MemberComparison[] {
  return member.incoming
    .filter(link => isLive(link) && isAccepted(link))
    .map(({ from }) => ({
      instance: member.member.instance.name,
      master: from.condition.priority,
      backup: member.condition.priority,
      nopreempt: member.settings.nopreempt || undefined,
      member,
      from,
    }))
}

function explainStandby(
  director: string,
  node: SimulatedInstance | undefined,
  vipOwner: SimulatedInstance | undefined,
  ending: FinalState,
): FailoverObstacle | undefined {
  const { keepalived, model } = ending.before.world.reports.get(director)?.director ?? {}
  // A dead host could not send its configuration.
  if (keepalived === 'host down' && model?.instances.length === 0) return { kind: keepalived, director }
  if (node === undefined) return { kind: 'no such instance', director }
  if (node.role === 'off') return { kind: keepalived === 'host down' ? keepalived : 'stopped', director }
  const use = vipOwner && ending.uses.get(vipOwner.member.unit)
  if (vipOwner !== undefined && use?.ignoredFor !== undefined)
    return { kind: 'tracker ignored', director, reason: use.ignoredFor, ...at(vipOwner.member, use.mark) }
  const setback = setbacks
    .getOrInsertComputed(ending, () => new Map())
    .getOrInsertComputed(node.unit, unit => ({
      failing: node.role === 'FAULT' ? listFailing(unit, ending, true) : [],
      defeat: findPreemptionBlocker(unit.flatMap(listPriorityComparisons)),
    }))
  if (node.role === 'FAULT') return { kind: 'FAULT', director, failing: setback.failing }
  const defeat = findPreemptionBlocker([
    ...listPriorityComparisons(node),
    ...(setback.defeat === undefined ? [] : [setback.defeat]),
  ])
  if (defeat === undefined) return undefined
  const { instance, member, from } = defeat
  if (vipOwner === undefined || use === undefined || from.unit !== vipOwner.unit)
    return member === node
      ? undefined
      : { kind: 'sync group', director, instance, ...at(member.member, member.member.instance.mark) }
  const tracker = listWatches(from.member.instance).find(
    watch => isSameTracker(watch, use) && !watch.ignoredFor,
  )
  const failing: TrackerRef[] = listFailing([member], ending, false)
  return {
    ...toObstacle(defeat, { director, holder: vipOwner.member.director }, tracker, failing),
    ...(defeat.kind === 'nopreempt'
      ? at(member.member, member.member.instance.nopreempt)
      : at(vipOwner.member, (tracker ?? use).mark)),
  }
}

/** Returns the failed trackers that cause the FAULT state or, without `causesFault`, those that lower the priority. */
function listFailing(
  nodes: readonly SimulatedInstance[],
  { plan }: FinalState,
  causesFault: boolean,
): TrackerRef[] {
  const found = nodes.flatMap(({ member: instance }) =>
    listWatches(instance.instance).filter(watch => {
      const key = keyOfTracker(watch)
      const now = findEffect(watch, plan.readAfter(instance, key))
      const healthy = findEffect(watch, findTrackers(instance.host.model).get(key)?.healthy ?? 0)
      return causesFault ? now === 'FAULT' : Number(now) < Number(healthy)
    }),
  )
  return uniqueBy(found, keyOfTracker).map(({ kind, name }) => ({ kind, name }))
}
