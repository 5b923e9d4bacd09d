/**
 * What it means that a tracker fails: it gets into the state that hurts.
 * - A script exits with an error, a process ends, an interface loses its link.
 * - If all its uses have `reverse`, it is the other way round, as with a script that succeeds during maintenance.
 * - A file changes from 0 to 1. With only positive weights that would help, so it changes to -254, which causes the FAULT state.
 */
import type { Tracker, Watch } from '#parsers/keepalived/candidate.ts'
import type { DescribedInstance, DescribedModel, DescribedVip } from '#parsers/keepalived/configuration.ts'
import type { Director, Seconds, Tracked } from '../situation.ts'

/** The content of a file. For other trackers, 0 means success and 1 means an error. */
export type Reading = number

interface Readings {
  readonly healthy: Reading
  readonly failed: Reading
}

/** A tracker of a director, with all its uses. */
interface KnownTracker extends Readings {
  readonly tracked: Tracked
  /** keepalived only runs a script if some instance does not ignore it. */
  readonly isUsed: boolean
  /** Seconds until keepalived has noticed a new reading. */
  readonly noticed: (reading: Reading) => Seconds
}

const known = new WeakMap<DescribedModel, ReadonlyMap<string, KnownTracker>>()
const uses = new WeakMap<DescribedInstance, readonly Watch[]>()

export function keyOf({ kind, name }: Tracked): string {
  return `${kind} ${name}`
}

export function isSameTracker(one: Tracked, other: Tracked): boolean {
  return one.name === other.name && one.kind === other.kind
}

/** All that can fail on a director, also the interfaces of its instances. */
export function listTracked({ model }: Pick<Director, 'model'>): Tracked[] {
  return [...findTrackers(model).values()].map(({ tracked }) => tracked)
}

/** By keyOf(). */
export function findTrackers(model: DescribedModel): ReadonlyMap<string, KnownTracker> {
  return known.getOrInsertComputed(model, () => {
    const byKey = Map.groupBy(model.instances.flatMap(listUses), keyOf)
    return new Map([...byKey].map(([key, watches]) => [key, describe(watches)]))
  })
}

/** Its watches, and the interfaces that it needs although it may not track them. */
export function listUses(instance: DescribedInstance): readonly Watch[] {
  return uses.getOrInsertComputed(instance, collectUses)
}

function collectUses(instance: DescribedInstance): Watch[] {
  const devices = new Set([instance.interface?.value, ...instance.vips.map(vip => findDevice(instance, vip))])
  const needed = [...devices].flatMap((name): Watch[] =>
    name === undefined ? [] : [{ kind: 'interface', name, weight: 0, mark: instance.mark }],
  )
  return [...listWatches(instance), ...needed]
}

/** The interface that a VIP depends on. One that keepalived creates for the instance lives and dies with the one below it. */
export function findDevice(
  { interface: own, ownInterface }: DescribedInstance,
  { device }: DescribedVip,
): string | undefined {
  return device === undefined || device === ownInterface ? own?.value : device
}

/** The description of an old agent has no candidates, but it names the scripts and interfaces. */
export function listWatches(instance: DescribedInstance): readonly Watch[] {
  const { candidate, trackScripts, trackInterfaces, interface: own, mark } = instance
  if (candidate?.conduct !== undefined) return candidate.conduct.watches
  const guess = (kind: Tracker['kind'], { value }: { readonly value: string }): Watch => ({
    kind,
    name: value,
    weight: 0,
    mark,
  })
  return [
    ...trackScripts.map(each => guess('script', each)),
    ...[...trackInterfaces, ...(own === undefined ? [] : [own])].map(each => guess('interface', each)),
  ]
}

export function findReadings(uses: readonly Tracker[]): Readings {
  const effective = uses.filter(({ ignoredFor }) => ignoredFor === undefined)
  const all = effective.length > 0 ? effective : uses
  const isFile = all[0]?.kind === 'file'
  if (isFile && all.every(({ weight }) => weight > 0)) return { healthy: 0, failed: -254 }
  const isInverted = all.every(({ isReversed, weight }) => isReversed && (!isFile || weight === 0))
  return isInverted ? { healthy: 1, failed: 0 } : { healthy: 0, failed: 1 }
}

function describe(uses: readonly Watch[]): KnownTracker {
  const { kind, name, interval = 1, fall = 1, rise = 1, downDelay = 0, upDelay = 0 } = uses[0] as Watch
  const noticed = (reading: Reading): Seconds => {
    const [runs, delay] = reading === 0 ? [rise, upDelay] : [fall, downDelay]
    if (kind === 'script') return { least: (runs - 1) * interval, most: runs * interval }
    // fork_delay does not count for a process that gets its name by exec.
    return { least: kind === 'process' && reading === 0 ? 0 : delay, most: delay }
  }
  return {
    tracked: { kind, name },
    isUsed: uses.some(each => !each.ignoredFor),
    ...findReadings(uses),
    noticed,
  }
}
