/**
 * Turns an event into timed steps that change the simulated instances. A `unit` is a sync group or a single instance.
 * An initial state records what the trackers do not explain: `offset` is a part of the priority, `isStuck` a FAULT state, and
 * `isExcused` a missing FAULT state. `isCut` means that the interface of an instance has no link.
 */
import { uniq } from 'es-toolkit/array'
import type { DetailedTracker } from '#keepalived-conf/election-settings.ts'
import type { Event, SecondsRange } from '../cluster-state.ts'
import { findTraits } from './adverts.ts'
import type { InitialInstanceState } from './assemble.ts'
import { listActive, readTrackerValue, reportOf, runsScript, toCondition } from './assumed-state.ts'
import { identifyInstance } from './identity.ts'
import type { DirectorInstance } from './layout.ts'
import {
  applyConditions,
  boot,
  type InstanceCondition,
  type Role,
  type SimulatedInstance,
  stopInstance,
  type VrrpMachine,
} from './machine.ts'
import type { PreEventState } from './pre-event-state.ts'
import { findEffect, type TrackerEffect } from './priority.ts'
import { findTrackers, isSameTracker, keyOfTracker, type TrackerValue } from './trackers.ts'

/** An event, the start of all directors at once, or only the passing of time. */
export type SimulationEvent =
  | Event
  | { readonly kind: 'all start' | 'nothing'; readonly director?: undefined }

interface Step {
  readonly at: number
  readonly apply: (machine: VrrpMachine) => void
}

export interface EventPlan {
  readonly steps: readonly Step[]
  /**
   * The time from the event until keepalived notices it, such as the next runs of a script.
   * The simulation's time 0 is that moment.
   */
  readonly noticed?: SecondsRange
  /** Plans with the same key share one result. '' is a plan without effect. Without a key, no result is reused. */
  readonly key?: string
  /** Returns the value of a tracker after the event. */
  readonly readAfter: (instance: DirectorInstance, key: string) => TrackerValue
  /** For each instance after a reload, the same one before it. */
  readonly forebears?: ReadonlyMap<DirectorInstance, DirectorInstance>
}

/** Seconds from the start until a script's first result. keepalived runs each script at once. */
const firstAnswer = 0.001

export function makePlan(before: PreEventState, event: SimulationEvent): EventPlan {
  const { world, wiring } = before
  const readAfter: EventPlan['readAfter'] = (instance, key) => readTrackerValue(world, instance, key)
  const instances = wiring.instances.filter(
    ({ director }) => event.kind === 'all start' || director === event.director,
  )
  switch (event.kind) {
    case 'nothing':
      return { steps: [], readAfter }
    case 'dies':
    case 'stops':
      return { steps: [endAll(before, instances, () => event.kind === 'stops')], readAfter }
    case 'fails':
    case 'recovers':
      return planTracker(before, instances, event)
    case 'starts':
    case 'all start': {
      const stopped = instances.filter(instance => initialStateOf(before, instance).role === 'off')
      return { steps: listUnits(stopped).flatMap(unit => planBoot(before, unit)), readAfter }
    }
    case 'reloads':
      return { ...planReload(before, instances), readAfter }
  }
}

export function initialStateOf(
  { wiring, stances }: PreEventState,
  instance: DirectorInstance,
): InitialInstanceState {
  return stances[wiring.places.get(instance) ?? 0] as InitialInstanceState
}

export function nodeOf(
  { wiring }: PreEventState,
  { nodes }: Pick<VrrpMachine, 'nodes'>,
  instance: DirectorInstance,
): SimulatedInstance {
  return nodes[wiring.places.get(instance) ?? 0] as SimulatedInstance
}

function listUnits(instances: readonly DirectorInstance[]): (readonly DirectorInstance[])[] {
  return uniq(instances.map(({ unit }) => unit))
}

function endAll(
  before: PreEventState,
  instances: readonly DirectorInstance[],
  resigns: (instance: DirectorInstance) => boolean,
): Step {
  const apply = (machine: VrrpMachine): void => {
    for (const instance of instances)
      stopInstance(machine, nodeOf(before, machine, instance), resigns(instance))
  }
  return { at: 0, apply }
}

function changeAll(
  before: PreEventState,
  at: number,
  conditions: ReadonlyMap<DirectorInstance, InstanceCondition>,
): Step {
  const units = listUnits([...conditions.keys()])
  const apply = (machine: VrrpMachine): void => {
    for (const [first] of units)
      applyConditions(machine, nodeOf(before, machine, first as DirectorInstance).unit, conditions)
  }
  return { at, apply }
}

function planTracker(
  before: PreEventState,
  instances: readonly DirectorInstance[],
  event: Event & { kind: 'fails' | 'recovers' },
): EventPlan {
  const { world } = before
  const key = keyOfTracker(event.tracker)
  const known = instances[0] && findTrackers(instances[0].host.model).get(key)
  const reading = (event.kind === 'fails' ? known?.failed : known?.healthy) ?? 0
  const readAfter: EventPlan['readAfter'] = (instance, each) =>
    each === key && instance.director === event.director ? reading : readTrackerValue(world, instance, each)
  const [links, conditions] = [
    new Map<DirectorInstance, InstanceCondition>(),
    new Map<DirectorInstance, InstanceCondition>(),
  ]
  const { kind, name } = event.tracker
  const isEventTracker = (watch: DetailedTracker): boolean => isSameTracker(watch, event.tracker)
  for (const instance of instances) {
    const watches = listActive(world, instance)
    if (
      !watches.some(isEventTracker) &&
      (kind !== 'interface' || instance.instance.interface?.value !== name)
    )
      continue
    const { role, condition, offset, isStuck, isExcused } = initialStateOf(before, instance)
    if (role === 'off') continue
    const effects = watches.map((watch): TrackerEffect => {
      const effect = findEffect(watch, readAfter(instance, keyOfTracker(watch)))
      return effect === 'FAULT' && isExcused && !isEventTracker(watch) ? 0 : effect
    })
    // The offset may have come from the former content of this file.
    const isExplained =
      kind === 'file' &&
      event.kind === 'recovers' &&
      !watches.some(({ kind, isReversed }) => kind === 'script' && isReversed)
    const after = toCondition(instance, [...effects, isExplained ? 0 : offset, isStuck ? 'FAULT' : 0], each =>
      readAfter(instance, each),
    )
    if (after.isCut !== condition.isCut) links.set(instance, { ...condition, isCut: after.isCut })
    if (
      after.isCut !== condition.isCut ||
      after.isFault !== condition.isFault ||
      after.priority !== condition.priority
    )
      conditions.set(instance, after)
  }
  const noticed = known?.noticed(reading) ?? { least: 0, most: 0 }
  // A VIP may depend on an interface that no instance tracks.
  if (conditions.size === 0) return { steps: [], readAfter, key: kind === 'interface' ? undefined : '' }
  // It makes no difference which member takes a sync group into the FAULT state.
  const effects = [...conditions].map(([instance, { isFault, priority }]) => {
    const isOnlyFault = isFault && priority === initialStateOf(before, instance).condition.priority
    return isOnlyFault ? `${instance.unit[0]?.order}` : `${instance.order} ${isFault} ${priority}`
  })
  const planKey = `${event.director} ${noticed.least} ${noticed.most} ${uniq(effects)}`
  if (kind !== 'interface')
    return { steps: [changeAll(before, 0, conditions)], noticed, readAfter, key: planKey }
  return { steps: [changeAll(before, 0, links), changeAll(before, noticed.most, conditions)], readAfter }
}

function planReload(
  before: PreEventState,
  instances: readonly DirectorInstance[],
): Pick<EventPlan, 'steps' | 'forebears'> {
  const [old, next] = [instances.filter(({ isNext }) => !isNext), instances.filter(({ isNext }) => isNext)]
  const { reports, assumption } = before.world
  const { keepalived } = reportOf(reports, instances[0] as DirectorInstance).director
  if (keepalived === 'stopped' || keepalived === 'host down' || assumption.absent === instances[0]?.director)
    return { steps: [] }
  const identify = (instance: DirectorInstance): string =>
    identifyInstance(instance.instance, findTraits(instance, assumption).version)
  const byKey = new Map(next.toReversed().map(instance => [identify(instance), instance]))
  const forebears = new Map(
    old.flatMap(instance =>
      byKey.has(identify(instance)) ? [[byKey.get(identify(instance)) as DirectorInstance, instance]] : [],
    ),
  )
  const steps = [
    endAll(before, old, instance => !byKey.has(identify(instance))),
    ...listUnits(next).flatMap(unit => planBoot(before, unit, forebears)),
  ]
  return { steps, forebears }
}

/**
 * Plans the start or reload of a sync group or single instance.
 * `forebears` maps each instance to itself before a reload, and is absent at a start.
 */
function planBoot(
  before: PreEventState,
  unit: readonly DirectorInstance[],
  forebears?: EventPlan['forebears'],
): Step[] {
  const { world } = before
  const first = unit[0] as DirectorInstance
  const { director } = reportOf(world.reports, first)
  const { startup = 0, afterBoot = 0 } = (forebears === undefined && first.host.model.global.delays) || {}
  const delay = Math.max(startup, director.keepalived === 'host down' ? afterBoot : 0)
  const { runsWhileDelayed, isDeafWhileDelayed } = findTraits(first, world.assumption)
  const start = runsWhileDelayed ? 0 : delay
  const times = { notBefore: delay, deafUntil: isDeafWhileDelayed ? delay : 0 }
  const weighAll = (hasScriptResults: boolean) =>
    new Map(
      unit.map(instance => [instance, findConditionAfterLoad(before, instance, hasScriptResults, forebears)]),
    )
  const conditions = weighAll(false)
  const roleOf = ({ member: instance }: SimulatedInstance): Role => {
    const forebear = forebears?.get(instance)
    return forebear === undefined ? 'off' : initialStateOf(before, forebear).role
  }
  const apply = (machine: VrrpMachine): void => {
    const nodes = nodeOf(before, machine, first).unit
    for (const node of nodes) Object.assign(node, { condition: conditions.get(node.member), ...times })
    boot(machine, nodes, roleOf)
  }
  return [{ at: start, apply }, changeAll(before, start + firstAnswer, weighAll(true))]
}

/**
 * Computes the condition of an instance that keepalived has just read, before or after the first run of its scripts, like
 * initialise_tracking_priorities().
 */
function findConditionAfterLoad(
  before: PreEventState,
  instance: DirectorInstance,
  hasScriptResults: boolean,
  forebears: EventPlan['forebears'],
): InstanceCondition {
  const { world } = before
  const isReload = forebears !== undefined
  const waits = !isReload || !findTraits(instance, world.assumption).trustsNewScripts
  let isWaiting = false
  const watches = listActive(world, instance)
  const effects = watches.map((watch): TrackerEffect => {
    const reading = readTrackerValue(world, instance, keyOfTracker(watch))
    if (watch.kind !== 'script') return findEffect(watch, reading)
    // If keepalived already has the result of a script, it forgets `reverse`.
    const forward = {
      ...watch,
      weight: watch.isReversed ? 0 - watch.weight : watch.weight,
      isReversed: undefined,
    }
    if (isReload && runsScript(world, instance, keyOfTracker(watch))) return findEffect(forward, reading)
    if (hasScriptResults) return findEffect(watch, reading)

    isWaiting ||= waits && watch.weight === 0
    return 0
  })
  const forebear = forebears?.get(instance)
  const { offset = 0, isStuck = false } = forebear === undefined ? {} : initialStateOf(before, forebear)
  // An earlier reload may have caused an unexplained priority or FAULT state.
  // Otherwise a tracker causes it, and it persists.
  const lasts =
    forebear !== undefined &&
    !listActive(world, forebear).some(({ kind, isReversed }) => kind === 'script' && isReversed)
  const unexplained: TrackerEffect[] = lasts
    ? [offset, isStuck && !world.assumption.isCured ? 'FAULT' : 0]
    : []
  return {
    ...toCondition(instance, [...effects, ...unexplained], key => readTrackerValue(world, instance, key)),
    isWaiting,
  }
}
