/** Simulates an event in one election (instances that affect each other) under all assumptions. A `unit` is a sync group. */

import type { DetailedTracker } from '#keepalived-conf/election-settings.ts'
import type { InstanceState, SecondsRange } from '../cluster-state.ts'
import { assembleMachine } from './assemble.ts'
import { type AssumedState, stateOf } from './assumed-state.ts'
import { listPreEventStates, listPreLoadStates } from './assumptions.ts'
import type { Doubt, VipFailoverResult } from './failover-result.ts'
import type { ClaimedVips, DirectorInstance, VrrpElection } from './layout.ts'
import { type FinalState, listObstacles } from './obstacles.ts'
import { findPreEventState, type PreEventState, zeroTimerPhases } from './pre-event-state.ts'
import { initialStateOf, makePlan, type SimulationEvent } from './steps.ts'
import { isSameTracker, listUses } from './trackers.ts'
import { findTrials, listVipOwners, type Trial, type VipTrialOutcome } from './trial.ts'
import { findEarlyReturn, findReplay, findUnsupportedFeature } from './unmodelled.ts'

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
