/**
 * Lists the trackers of a director, and defines what it means that one fails.
 * A script exits with an error, a process ends, an interface loses its link.
 * If all uses of a tracker have `reverse`, it is the other way round, as with a script that succeeds during maintenance.
 * A file changes from 0 to 1.
 * With only positive weights that would help, so it changes to -254, which causes the FAULT state.
 */

import type { DescribedInstance, DescribedModel, DescribedVip } from '#keepalived-conf/configuration.ts'
import type { DetailedTracker, Tracker } from '#keepalived-conf/election-settings.ts'
import type { SecondsRange, SimulatedDirector, TrackerRef } from '../cluster-state.ts'

/** The value of a tracker. For a file it is the content. For other trackers, 0 means success and 1 means an error. */
export type TrackerValue = number

interface TrackerValues {
  readonly healthy: TrackerValue
  readonly failed: TrackerValue
}

/** A tracker of a director, with all its uses. */
interface DirectorTracker extends TrackerValues {
  readonly tracked: TrackerRef
  /** True if some instance does not ignore it. Only then does keepalived run a script. */
  readonly isUsed: boolean
  /** Returns the seconds until keepalived notices a new value. */
  readonly noticed: (reading: TrackerValue) => SecondsRange
}

const known = new WeakMap<DescribedModel, ReadonlyMap<string, DirectorTracker>>()
const uses = new WeakMap<DescribedInstance, readonly DetailedTracker[]>()

/** Returns the kind and the name of a tracker as one key, such as `script chk_nginx`. */
export function keyOfTracker({ kind, name }: TrackerRef): string {
  return `${kind} ${name}`
}

/** True if both name the same tracker. */
export function isSameTracker(one: TrackerRef, other: TrackerRef): boolean {
  return one.name === other.name && one.kind === other.kind
}

/** Lists all trackers that can fail on a director, including the interfaces of its instances. */
export function listTracked({ model }: Pick<SimulatedDirector, 'model'>): TrackerRef[] {
  return [...findTrackers(model).values()].map(({ tracked }) => tracked)
}

/** Returns the trackers of a configuration, by `keyOfTracker`. */
export function findTrackers(model: DescribedModel): ReadonlyMap<string, DirectorTracker> {
  return known.getOrInsertComputed(model, () => {
    const byKey = Map.groupBy(model.instances.flatMap(listUses), keyOfTracker)
    return new Map([...byKey].map(([key, watches]) => [key, describe(watches)]))
  })
}

/** Returns the trackers of an instance, and the interfaces that it needs although it may not track them. */
export function listUses(instance: DescribedInstance): readonly DetailedTracker[] {
  return uses.getOrInsertComputed(instance, collectUses)
}

function collectUses(instance: DescribedInstance): DetailedTracker[] {
  const devices = new Set([instance.interface?.value, ...instance.vips.map(vip => findDevice(instance, vip))])
  const needed = [...devices].flatMap((name): DetailedTracker[] =>
    name === undefined ? [] : [{ kind: 'interface', name, weight: 0, mark: instance.mark }],
  )
  return [...listWatches(instance), ...needed]
}

/**
 * Returns the interface that a VIP depends on.
 * One that keepalived creates for the instance goes up and down with the interface below it, so that one is returned.
 */
export function findDevice(
  { interface: own, ownInterface }: DescribedInstance,
  { device }: DescribedVip,
): string | undefined {
  return device === undefined || device === ownInterface ? own?.value : device
}

/**
 * Returns the trackers of an instance.
 * A description that was too long has no `candidate`, so they are then guessed from the names of the scripts and interfaces.
 */
export function listWatches(instance: DescribedInstance): readonly DetailedTracker[] {
  const { candidate, trackScripts, trackInterfaces, interface: own, mark } = instance
  if (candidate?.conduct !== undefined) return candidate.conduct.watches
  const guess = (kind: Tracker['kind'], { value }: { readonly value: string }): DetailedTracker => ({
    kind,
    name: value,
    weight: 0,
    mark,
  })
  return [
    ...trackScripts.map(script => guess('script', script)),
    ...[...trackInterfaces, ...(own === undefined ? [] : [own])].map(each => guess('interface', each)),
  ]
}

/** Returns the values that a tracker has when it is healthy and when it has failed, given all its uses. */
export function findTrackerValues(uses: readonly Tracker[]): TrackerValues {
  const effective = uses.filter(({ ignoredFor }) => ignoredFor === undefined)
  const all = effective.length > 0 ? effective : uses
  const isFile = all[0]?.kind === 'file'
  if (isFile && all.every(({ weight }) => weight > 0)) return { healthy: 0, failed: -254 }
  const isInverted = all.every(({ isReversed, weight }) => isReversed && (!isFile || weight === 0))
  return isInverted ? { healthy: 1, failed: 0 } : { healthy: 0, failed: 1 }
}

function describe(uses: readonly DetailedTracker[]): DirectorTracker {
  const {
    kind,
    name,
    interval = 1,
    fall = 1,
    rise = 1,
    downDelay = 0,
    upDelay = 0,
  } = uses[0] as DetailedTracker
  const noticed = (reading: TrackerValue): SecondsRange => {
    const [runs, delay] = reading === 0 ? [rise, upDelay] : [fall, downDelay]
    if (kind === 'script') return { least: (runs - 1) * interval, most: runs * interval }
    // fork_delay does not count for a process that gets its name by exec.
    return { least: kind === 'process' && reading === 0 ? 0 : delay, most: delay }
  }
  return {
    tracked: { kind, name },
    isUsed: uses.some(use => !use.ignoredFor),
    ...findTrackerValues(uses),
    noticed,
  }
}
