/** Simulates an event in one election (instances that affect each other) under all assumptions. A `unit` is a sync group. */

import { uniqueBy } from '#data/lists.ts'
import type { LineMark } from '#data/mark.ts'
import type { DetailedTracker } from '#keepalived-conf/election-settings.ts'
import type { InstanceState, SecondsRange, TrackerRef } from '../cluster-state.ts'
import { findRefusal } from './adverts.ts'
import { assembleMachine } from './assemble.ts'
import { type AssumedState, reportOf, stateOf } from './assumed-state.ts'
import {
  findEarlyReturn,
  findReplay,
  findUnsupportedFeature,
  listPreEventStates,
  listPreLoadStates,
} from './assumptions.ts'
import { findPreemptionBlocker, type PriorityComparison, toObstacle } from './election.ts'
import type { Doubt, FailoverObstacle, VipFailoverResult } from './failover-result.ts'
import type { ClaimedVips, DirectorInstance, VrrpElection } from './layout.ts'
import { isAccepted, isLive, type SimulatedInstance, type VrrpMachine } from './machine.ts'
import { findPreEventState, type PreEventState, zeroTimerPhases } from './pre-event-state.ts'
import { findEffect } from './priority.ts'
import { type EventPlan, initialStateOf, makePlan, nodeOf, type SimulationEvent } from './steps.ts'
import { findTrackers, isSameTracker, keyOfTracker, listUses, listWatches } from './trackers.ts'
import { findTrials, listVipOwners, type Trial, type VipTrialOutcome } from './trial.ts'

export interface ElectionResult {
  readonly vips: readonly VipFailoverResult[]
  /** The states of the instances that run afterwards, unless their state stays unknown. */
  readonly states: ReadonlyMap<DirectorInstance, InstanceState>
}

interface SimulatedAssumption {
  readonly ending: FinalState
  readonly trials: readonly Trial[]
}

export function resolveElection(
  election: VrrpElection,
  reports: AssumedState['reports'],
  event: SimulationEvent,
): ElectionResult {
  const uses = findUses(election.instances, event)
  const playIn = (before: PreEventState): SimulatedAssumption => {
    const plan = makePlan(before, event)
    const trials = findTrials(election, before, plan, event.kind === 'all start')
    return { ending: { before, plan, machine: (trials[0] as Trial).machine, event, uses }, trials }
  }
  const befores = listPreEventStates(election, reports)
  const best = befores[0] as PreEventState
  const boots = event.kind === 'starts' || event.kind === 'reloads' || event.kind === 'all start'
  const all = [...befores, ...(boots ? listPreLoadStates(election, best) : [])].map(playIn)
  const director = best.ties.guessedFor
  // With files alone, either winner of a tie gives a healthy start.
  if (director !== undefined && event.kind !== 'all start') {
    const assumption = {
      ...best.world.assumption,
      lastWinsTies: true,
      doubt: { director, kind: 'address unknown' },
    } as const
    all.push(playIn(findPreEventState(election, { reports, assumption })))
  }
  const blindSpot =
    findUnsupportedFeature(election, event) ?? findReplay(best) ?? findEarlyReturn(best, event)
  const { ending } = all[0] as SimulatedAssumption
  const trials = all.flatMap(assumption => assumption.trials)
  const vips = election.claimedVips.map((claimed, at): VipFailoverResult => {
    const outcome = trials[0]?.outcomes[at] as VipTrialOutcome
    const alike = trials
      .map(trial => trial.outcomes[at] as VipTrialOutcome)
      .filter(vipTrialOutcome => isSameOutcome(vipTrialOutcome, outcome))
    const doubt = blindSpot ?? (alike.length < trials.length ? findDoubt(all, at) : undefined)
    const isTracked = claimed.claims.some(({ member: instance }) => uses.has(instance.unit))
    return {
      vips: claimed.vips,
      instance: nameInstanceOfVips(claimed, event.director),
      before: listVipOwners(claimed, best),
      after: outcome.after,
      ...joinTimes(alike),
      ...(outcome.isRestless && { isRestless: true }),
      ...(isTracked && { isTracked }),
      obstacles: listObstacles(claimed, outcome, ending),
      ...(doubt && { doubt }),
    }
  })
  return { vips, states: listStates(ending, boots) }
}

/** Returns the result for an election that the event does not touch. `director` only chooses the names of the instances. */
export function resolveUntouchedElection(
  election: VrrpElection,
  reports: AssumedState['reports'],
  director: string,
): readonly VipFailoverResult[] {
  const before = listPreEventStates(election, reports)[0] as PreEventState
  const event: SimulationEvent = { kind: 'nothing' }
  if (before.isUnsettled || findReplay(before) !== undefined) {
    const { vips } = resolveElection(election, reports, event)
    return vips.map((result, at) => ({
      ...result,
      instance: nameInstanceOfVips(election.claimedVips[at] as ClaimedVips, director),
    }))
  }
  const machine = assembleMachine(before, zeroTimerPhases)
  const ending: FinalState = { before, plan: makePlan(before, event), machine, event, uses: new Map() }
  return election.claimedVips.map(claimed => {
    const after = listVipOwners(claimed, before)
    const obstacles = listObstacles(claimed, { after, isRestless: false }, ending)
    return {
      vips: claimed.vips,
      instance: nameInstanceOfVips(claimed, director),
      before: after,
      after,
      obstacles,
    }
  })
}

function nameInstanceOfVips({ claims }: ClaimedVips, director: string | undefined): string {
  return (
    (claims.findLast(({ member: instance }) => instance.director === director) ?? claims[0])?.member.instance
      .name ?? ''
  )
}

function keyOfOutcome({ after, isRestless }: VipTrialOutcome): string {
  return isRestless ? `${after.join('\0')}\0` : after.join('\0')
}

function isSameOutcome(one: VipTrialOutcome, { after, isRestless }: VipTrialOutcome): boolean {
  return (
    one.isRestless === isRestless &&
    one.after.length === after.length &&
    one.after.every((name, at) => name === after[at])
  )
}

/** Explains why the trials have different outcomes for some VIPs. `claimed` is their index in `claimedVips` of the election. */
function findDoubt(all: readonly SimulatedAssumption[], claimed: number): Doubt {
  const results = all.map(({ trials }) => trials.map(trial => trial.outcomes[claimed] as VipTrialOutcome))
  const outcomes = new Map(results.flat().map(outcome => [keyOfOutcome(outcome), outcome]))

  const own = new Set(results[0]?.map(keyOfOutcome))
  const differing = all.find((_, at) => results[at]?.some(outcome => !own.has(keyOfOutcome(outcome))))
  const [one = [], other = []] = outcomes.values().map(({ after }) => after)
  const director =
    [...other, ...one].find(name => one.includes(name) !== other.includes(name)) ?? one[0] ?? ''
  const doubt = differing?.ending.before.world.assumption.doubt ?? { director, kind: 'race' }
  const isListable = !outcomes.values().some(({ isRestless }) => isRestless)
  return isListable ? { ...doubt, outcomes: [...outcomes.values().map(({ after }) => after)] } : doubt
}

function joinTimes(
  outcomes: readonly VipTrialOutcome[],
): Pick<VipFailoverResult, 'settled' | 'vacant' | 'shared'> {
  const join = (name: 'settled' | 'vacant' | 'shared'): SecondsRange => {
    let [min, max] = [Infinity, 0]
    for (const outcome of outcomes) {
      min = Math.min(min, outcome[name]?.least ?? 0)
      max = Math.max(max, outcome[name]?.most ?? 0)
    }
    return { least: Math.round(min * 100) / 100, most: Math.round(max * 100) / 100 }
  }
  const [vacant, shared] = [join('vacant'), join('shared')]
  return {
    ...(outcomes.some(({ settled }) => settled !== undefined) && { settled: join('settled') }),
    ...(vacant.most > 0 && { vacant }),
    ...(shared.most > 0 && { shared }),
  }
}

function listStates({ before, machine, event, plan }: FinalState, boots: boolean): ElectionResult['states'] {
  const states = new Map<DirectorInstance, InstanceState>()
  for (const { member: instance, role, condition } of machine.nodes) {
    const reported = stateOf(before.world.reports, plan.forebears?.get(instance) ?? instance)
    if (role === 'off' || reported === undefined) continue
    // A computed priority must not be mistaken for one that a log has shown, except where the trackers cannot imply it.
    const isBooted = boots && instance.director === event.director
    const isKnown =
      (reported !== 'off' && reported.priority !== undefined) ||
      (isBooted && condition.priority !== initialStateOf(before, instance).condition.priority)
    states.set(instance, isKnown ? { role, priority: condition.priority } : { role })
  }
  return states
}

/** The final state of a simulation run. It shows why the VIPs are not where they should be. */
interface FinalState {
  readonly before: PreEventState
  readonly plan: EventPlan
  readonly machine: VrrpMachine
  readonly event: SimulationEvent
  /** For each sync group or single instance that uses the tracker of the event: how it uses it. */
  readonly uses: ReadonlyMap<readonly DirectorInstance[], DetailedTracker>
}

function findUses(instances: readonly DirectorInstance[], event: SimulationEvent): FinalState['uses'] {
  const uses = new Map<readonly DirectorInstance[], DetailedTracker>()
  if (event.kind !== 'fails' && event.kind !== 'recovers') return uses
  for (const { director, instance, unit } of instances) {
    if (director !== event.director) continue
    const use = listUses(instance).find(use => isSameTracker(use, event.tracker))
    if (use !== undefined && (!uses.has(unit) || !use.ignoredFor)) uses.set(unit, use)
  }
  return uses
}

function listObstacles(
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
