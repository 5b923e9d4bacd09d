/** Runs the plan of an event several times with different timer phases, and records who has the VIPs in each run. */
import { uniq } from 'es-toolkit/array'
import type { SecondsRange } from '../cluster-state.ts'
import { assembleMachine, type TimerPhases } from './assemble.ts'
import { readTrackerValue, reportOf } from './assumed-state.ts'
import { findEarliestRoleChange, runMachine } from './clock.ts'
import type { ClaimedVips, DirectorInstance, VipClaim, VrrpElection } from './layout.ts'
import { deliver, never, type VrrpMachine } from './machine.ts'
import { type PreEventState, zeroTimerPhases } from './pre-event-state.ts'
import { type EventPlan, initialStateOf, nodeOf } from './steps.ts'
import { keyOfTracker, type TrackerValue } from './trackers.ts'

/** The seconds by which a timer of a real host can be late. If that changes the result, it is a race. */
export const lateness = 0.03

/** The outcome of one run for VIPs that move together. */
export interface VipTrialOutcome {
  readonly after: readonly string[]
  readonly isRestless: boolean
  /** The time of the last change of the VIP owners. */
  readonly settled: SecondsRange | undefined
  readonly vacant: SecondsRange
  readonly shared: SecondsRange
}

export interface Trial {
  /** The state machine in its final state. */
  readonly machine: VrrpMachine
  readonly outcomes: readonly VipTrialOutcome[]
}

const none: SecondsRange = { least: 0, most: 0 }
const timeless = { settled: undefined, vacant: none, shared: none }

const latest = new WeakMap<PreEventState, { readonly key: string; readonly trials: readonly Trial[] }>()

/**
 * Runs the trials for a plan, or reuses the last ones if the plan has the same key.
 * Consecutive trackers of a large sync group often have the same effect. With `isOnce`, only one timer phase is tried.
 */
export function findTrials(
  election: VrrpElection,
  before: PreEventState,
  plan: EventPlan,
  isOnce: boolean,
): readonly Trial[] {
  const known = latest.get(before)
  if (known !== undefined && known.key === plan.key) return known.trials
  const trials = runTrials(election, before, plan, isOnce)
  if (plan.key !== undefined) latest.set(before, { key: plan.key, trials })
  return trials
}

function runTrials(election: VrrpElection, before: PreEventState, plan: EventPlan, isOnce: boolean): Trial[] {
  const steps = plan.steps.toSorted((one, other) => one.at - other.at)
  const trials: Trial[] = []
  for (const phases of isOnce ? [zeroTimerPhases] : listTimerPhases(election, before)) {
    const machine = assembleMachine(before, phases)
    for (const { at, apply } of steps) {
      if (at > machine.now) runMachine(machine, at)
      apply(machine)
    }
    deliver(machine)
    const isCalm = findEarliestRoleChange(machine) === never
    // If the roles never settle, each VIP that still moves in the second half of the run is restless.
    const restlessFrom = isCalm || runMachine(machine, never) ? never : machine.now / 2
    trials.push({
      machine,
      outcomes: election.claimedVips.map(claimed =>
        findTrialOutcome(claimed, before, plan, machine, restlessFrom),
      ),
    })
    // No timer has played a part.
    if (isCalm && machine.now === 0) break
  }
  return trials
}

/**
 * Returns the timer phases to try.
 * First the extremes: just after an advert and just before one, with each director as the fastest. Then some mixtures.
 */
function listTimerPhases({ instances }: VrrpElection, { world, wiring }: PreEventState): TimerPhases[] {
  const names = uniq(instances.map(({ director }) => director))
  const extremes = names.slice(0, 8).flatMap(fastest =>
    [0.001, 0.999].map(phase => ({
      phaseOf: () => phase,
      latenessOf: ({ director }: DirectorInstance) => (director === fastest ? 0 : lateness),
    })),
  )
  const isSimple =
    names.length <= 2 &&
    wiring.wires.every(({ refusal }) => refusal === undefined) &&
    new Set(wiring.settings.map(({ interval }) => interval)).size === 1
  const mixtures = Array.from(
    { length: isSimple ? 0 : instances.length > 40 ? 2 : 12 },
    (_, round): TimerPhases => {
      // The factors are arbitrary primes. They only make the seeds differ.
      const draw = (instance: DirectorInstance, salt: number): number =>
        scatter(round * 7919 + reportOf(world.reports, instance).order * 104_729 + salt)
      // The members of a sync group have become MASTER together, so those with the same interval send together.
      return {
        phaseOf: instance =>
          draw(
            instance,
            (instance.unit[0]?.order ?? 0) * 31 + instance.instance.advertInterval.value * 1009 + 1,
          ),
        latenessOf: instance => draw(instance, 0) * lateness,
      }
    },
  )
  return [...extremes, ...mixtures]
}

/** A number between 0 and 1 that looks random, but is always the same. */
function scatter(seed: number): number {
  return Math.abs(Math.sin(seed + 1) * 43_758.5453) % 1
}

/** True unless the VIP is on an interface without link, where it is of no use. */
function isUsable(
  { member: instance, device }: VipClaim,
  readIn: (member: DirectorInstance, key: string) => TrackerValue,
): boolean {
  return device === undefined || readIn(instance, keyOfTracker({ kind: 'interface', name: device })) === 0
}

const knownVipOwners = new WeakMap<PreEventState, Map<ClaimedVips, readonly string[]>>()

export function listVipOwners(claimed: ClaimedVips, before: PreEventState): readonly string[] {
  const holds = (claim: VipClaim): boolean =>
    initialStateOf(before, claim.member).role === 'MASTER' &&
    isUsable(claim, (instance, key) => readTrackerValue(before.world, instance, key))
  return knownVipOwners
    .getOrInsertComputed(before, () => new Map())
    .getOrInsertComputed(claimed, () => listNames(before, claimed.claims.filter(holds)))
}

function listNames({ world }: PreEventState, claims: readonly VipClaim[]): string[] {
  if (claims.length <= 1) return claims.map(({ member: instance }) => instance.director)
  const names = new Set(claims.map(({ member: instance }) => instance.director))
  return [...world.reports.keys()].filter(name => names.has(name))
}

function findTrialOutcome(
  claimed: ClaimedVips,
  before: PreEventState,
  plan: EventPlan,
  machine: VrrpMachine,
  restlessFrom: number,
): VipTrialOutcome {
  const first = listVipOwners(claimed, before)
  const isStill = ({ member: instance }: VipClaim): boolean =>
    nodeOf(before, machine, instance).changes.length === 0
  // Only a plan without a key can change an interface.
  if (plan.key !== undefined && claimed.claims.every(isStill))
    return { after: first, isRestless: false, ...timeless }
  // `times` alternates between becoming MASTER and leaving that role, so an even index begins a time as MASTER.
  const spans = claimed.claims
    .filter(claim => isUsable(claim, plan.readAfter))
    .map(claim => {
      const { changes } = nodeOf(before, machine, claim.member)
      const times = initialStateOf(before, claim.member).role === 'MASTER' ? [-never, ...changes] : changes
      return { claim, times: isLost(claimed, claim, before, plan) && times[0] === 0 ? times.slice(2) : times }
    })
  const listClaimsAt = (time: number): VipClaim[] =>
    spans.filter(({ times }) => times.findLastIndex(each => each <= time) % 2 === 0).map(({ claim }) => claim)
  const moments = uniq([0, ...spans.flatMap(({ times }) => times.filter(time => time > 0))]).sort(
    (one, other) => one - other,
  )
  if ((moments.at(-1) ?? 0) > restlessFrom) {
    const involved = spans.filter(({ times }) => times.length % 2 === 1 || (times.at(-1) ?? 0) > restlessFrom)
    const claims = involved.map(({ claim }) => claim)
    return { after: listNames(before, claims), isRestless: true, ...timeless }
  }
  let [after, since, changed, vacant, shared] = [first, 0, false, 0, 0]
  for (const time of moments) {
    const vipOwners = listNames(before, listClaimsAt(time))
    if (vipOwners.length === after.length && vipOwners.every((name, at) => name === after[at])) continue
    if (after.length === 0) vacant += time - since
    if (after.length > 1) shared += time - since
    after = vipOwners
    since = time
    changed = true
  }
  // The first state also lasts while keepalived has not noticed the event.
  const count = (seconds: number, isFirst: boolean): SecondsRange => {
    const { least: min, most: max } = (isFirst && plan.noticed) || none
    return { least: seconds + min, most: seconds + max }
  }
  return {
    after,
    isRestless: false,
    settled: changed ? count(since, true) : undefined,
    vacant: after.length === 0 ? none : count(vacant, first.length === 0),
    shared: after.length > 1 ? none : count(shared, first.length > 1),
  }
}

/**
 * True if a reload that moves a VIP between two MASTER instances loses it.
 * keepalived goes through its old instances in order, so the later one removes it again.
 */
function isLost(
  { claims }: ClaimedVips,
  { member: instance }: VipClaim,
  before: PreEventState,
  { forebears }: EventPlan,
): boolean {
  const forebear = forebears?.get(instance)
  if (forebears === undefined || forebear === undefined || initialStateOf(before, forebear).role !== 'MASTER')
    return false
  return claims.some(
    ({ member: giver }) =>
      giver.host === forebear.host &&
      giver.order > forebear.order &&
      initialStateOf(before, giver).role === 'MASTER' &&
      forebears.values().some(each => each === giver),
  )
}
