/** Derives the state of an election before an event, from the reports of the directors and one set of assumptions. */

import { compareSources } from './adverts.ts'
import {
  assembleMachine,
  findAdvertTopology,
  type InitialInstanceState,
  type InitialMachineState,
  type TimerPhases,
} from './assemble.ts'
import {
  type AssumedState,
  listActive,
  readTrackerValue,
  reportOf,
  stateOf,
  toCondition,
} from './assumed-state.ts'
import { findEarliestRoleChange, runMachine } from './clock.ts'
import type { DirectorInstance, VrrpElection } from './layout.ts'
import { type InstanceCondition, isAccepted, isLive, never, type Role, yieldsTo } from './machine.ts'
import { findEffect } from './priority.ts'
import { keyOfTracker } from './trackers.ts'

/** The state of an election before the event. The reported roles and priorities take precedence over what the trackers imply. */
export interface PreEventState extends InitialMachineState {
  /** The reports of the directors, and the assumption about what they leave open. */
  readonly world: AssumedState
  /** How many reports contradict the assumption. */
  readonly misfits: number
  /** True if two instances are MASTER although they should receive each other's adverts. */
  readonly hasUnexplainedSplit: boolean
  /** True if the roles may keep changing without any event. */
  readonly isUnsettled: boolean
  /** Set as soon as a tie is decided between unknown addresses. */
  readonly ties: { guessedFor?: string }
}

export const zeroTimerPhases: TimerPhases = { phaseOf: () => 0, latenessOf: () => 0 }

/** Builds the state of an election, a set of instances that affect each other. `stances` has the state of each instance. */
export function findPreEventState(election: VrrpElection, world: AssumedState): PreEventState {
  const { reports, assumption } = world
  const ties: PreEventState['ties'] = {}
  const winsTie = (one: DirectorInstance, other: DirectorInstance): boolean => {
    const known = compareSources(one, other)
    if (known !== undefined) return known > 0
    ties.guessedFor = one.director
    return (
      reportOf(reports, one).order > reportOf(reports, other).order === (assumption.lastWinsTies === true)
    )
  }
  const isDeaf: InitialMachineState['isFiltered'] = (sender, receiver) =>
    reportOf(reports, receiver).director.deafTo?.includes(sender.director) === true
  const reported = listInitialStates(election, world)
  const first: InitialMachineState = {
    wiring: findAdvertTopology(election, assumption),
    stances: reported,
    isFiltered: isDeaf,
    winsTie,
  }
  const unheard = findUnheard(first, world)
  const isFiltered: InitialMachineState['isFiltered'] = (sender, receiver) =>
    isDeaf(sender, receiver) || unheard.get(sender)?.has(receiver) === true
  const { stances, surprises, isUnsettled } = fillRoles({ ...first, isFiltered }, world)
  const misfits = reported.filter(
    ({ offset, isStuck, isExcused }) => offset !== 0 || isStuck || isExcused,
  ).length
  return {
    ...first,
    isFiltered,
    world,
    stances,
    misfits: misfits + surprises,
    hasUnexplainedSplit: unheard.size > 0,
    isUnsettled,
    ties,
  }
}

/**
 * Compares each reported state with what the trackers imply. `offset` is an unexplained part of the priority, `isStuck` an
 * unexplained FAULT, and `isExcused` a FAULT that is expected but not reported. `unit` is the sync group of an instance.
 */
function listInitialStates({ instances }: VrrpElection, world: AssumedState): InitialInstanceState[] {
  const implied = new Map(instances.map(instance => [instance, conditionFromTrackers(world, instance)]))
  const faulty = new Set(
    instances.flatMap(instance => (implied.get(instance)?.isFault ? [instance.unit] : [])),
  )
  const states = new Map(instances.map(instance => [instance, stateOf(world.reports, instance)]))
  // The members of a sync group share their role, but the log may not show it for all.
  const roles = new Map<readonly DirectorInstance[], Role>()
  for (const [{ unit }, state] of states) {
    const role = state === 'off' ? state : state?.role
    if (role !== undefined && (role === 'FAULT' || !roles.has(unit))) roles.set(unit, role)
  }
  return instances.map(instance => {
    const condition = implied.get(instance) as InstanceCondition
    const state = states.get(instance)
    const isFaulty = faulty.has(instance.unit)
    const guess = world.assumption.absent === instance.director ? 'off' : isFaulty ? 'FAULT' : 'BACKUP'
    const role = roles.get(instance.unit) ?? guess
    const priority = (state === 'off' ? undefined : state?.priority) ?? condition.priority
    const isStuck = role === 'FAULT' && !isFaulty
    const isExcused = condition.isFault && (role === 'MASTER' || role === 'BACKUP')
    const isFault = isStuck || (condition.isFault && !isExcused)
    return {
      role,
      condition: { ...condition, priority, isFault },
      offset: priority - condition.priority,
      isStuck,
      isExcused,
    }
  })
}

function conditionFromTrackers(world: AssumedState, instance: DirectorInstance): InstanceCondition {
  const effects = listActive(world, instance).map(tracker =>
    findEffect(tracker, readTrackerValue(world, instance, keyOfTracker(tracker))),
  )
  return toCondition(instance, effects, key => readTrackerValue(world, instance, key))
}

/**
 * Infers lost adverts: if a MASTER has not yielded to a better one, it does not get its adverts.
 * Returns the receivers for each sender.
 */
function findUnheard(
  start: InitialMachineState,
  { assumption: { hearing } }: AssumedState,
): Map<DirectorInstance, Set<DirectorInstance>> {
  const unheard = new Map<DirectorInstance, Set<DirectorInstance>>()
  const isMaster = (at: number): boolean => start.stances[at]?.role === 'MASTER'
  if (hearing === 'both ways' || !start.wiring.wires.some(({ from, to }) => isMaster(from) && isMaster(to)))
    return unheard
  const machine = assembleMachine(start, zeroTimerPhases)
  const add = (sender: DirectorInstance, receiver: DirectorInstance) =>
    unheard.getOrInsertComputed(sender, () => new Set()).add(receiver)
  for (const link of machine.nodes.flatMap(({ role, incoming }) => (role === 'MASTER' ? incoming : []))) {
    if (!isLive(link) || !isAccepted(link) || !yieldsTo(machine, link)) continue
    add(link.from.member, link.to.member)
    if (hearing === undefined) add(link.to.member, link.from.member)
  }
  return unheard
}

/**
 * Gives each instance with an unknown role the one that an election leads to.
 * `surprises` counts the known roles that could not last.
 */
function fillRoles(
  start: InitialMachineState,
  { reports }: AssumedState,
): Pick<PreEventState, 'stances' | 'isUnsettled'> & { surprises: number } {
  const { stances } = start
  const machine = assembleMachine(start, zeroTimerPhases)
  if (findEarliestRoleChange(machine) === never) return { stances, surprises: 0, isUnsettled: false }
  const isUnsettled = !runMachine(machine, never)
  const open = new Set(machine.nodes.map(({ member: instance }) => instance.unit))
  for (const { member: instance } of machine.nodes)
    if (stateOf(reports, instance) !== undefined) open.delete(instance.unit)
  const surprises = machine.nodes.filter(
    ({ member: instance, changes }) => changes.length > 0 && !open.has(instance.unit),
  ).length
  if (surprises > 0) return { stances, surprises, isUnsettled }
  return {
    stances: stances.map((stance, at) => ({ ...stance, role: machine.nodes[at]?.role ?? stance.role })),
    surprises,
    isUnsettled,
  }
}
