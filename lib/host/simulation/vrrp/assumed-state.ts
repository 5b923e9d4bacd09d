/** Looks up the state of each instance and tracker in the directors' reports, with an assumption for all that they leave open. */
import type { DetailedTracker } from '#keepalived-conf/election-settings.ts'
import { changes, isNewer, unknownVersion } from '#keepalived-conf/version.ts'
import type { InstanceState, SimulatedCluster, SimulatedDirector } from '../cluster-state.ts'
import { type AdvertAssumptions, hasSwitch } from './adverts.ts'
import type { Doubt } from './failover-result.ts'
import type { DirectorInstance } from './layout.ts'
import type { InstanceCondition } from './machine.ts'
import { addEffects, type TrackerEffect } from './priority.ts'
import { findTrackers, keyOfTracker, listWatches, type TrackerValue } from './trackers.ts'

/** One set of assumptions for what the directors' reports leave open. */
export interface Assumption extends AdvertAssumptions {
  /** What to report if this assumption changes the result. */
  readonly doubt?: Doubt
  /** Trackers with unknown state that are assumed to fail: for each director, their keys of `keyOfTracker`. */
  readonly failing?: ReadonlyMap<string, ReadonlySet<string>>
  /** The instances of this director whose state is unknown take no part. */
  readonly absent?: string
  /** keepalived 2.1 ignores some scripts and files. */
  readonly dropsScripts?: true
  /** Before 2.2.0, keepalived ignores the processes of a sync group. */
  readonly dropsProcesses?: true
  /** Which adverts arrive between two MASTERs that should hear each other. By default, none do. */
  readonly hearing?: 'one way' | 'both ways'
  /** A FAULT state without a known cause ends with a reload. */
  readonly isCured?: true
  /** Among unknown addresses, the last director has the highest, not the first one. */
  readonly lastWinsTies?: true
}

/** The reported state of a director, with the keys of its trackers that fail, and of those with an unknown state (`unseen`). */
interface DirectorReport {
  readonly director: SimulatedDirector
  readonly order: number
  readonly failing: ReadonlySet<string>
  readonly unseen: ReadonlySet<string>
}

/** The reports of all directors, with one set of assumptions for what they leave open. */
export interface AssumedState {
  readonly reports: ReadonlyMap<string, DirectorReport>
  readonly assumption: Assumption
}

const reports = new WeakMap<SimulatedCluster, AssumedState['reports']>()

export function findReports(situation: SimulatedCluster): AssumedState['reports'] {
  const prepare = (director: SimulatedDirector, order: number): [string, DirectorReport] => {
    const failing = new Set(director.failing.map(keyOfTracker))
    return [
      director.name,
      { director, order, failing, unseen: new Set(director.unseen.map(keyOfTracker)).difference(failing) },
    ]
  }
  return reports.getOrInsertComputed(situation, () => new Map(situation.directors.map(prepare)))
}

export function reportOf(all: AssumedState['reports'], { director }: DirectorInstance): DirectorReport {
  return all.get(director) as DirectorReport
}

/** Returns the reported state of an instance; undefined if it is unknown. `off`: it does not run, or only after a reload. */
export function stateOf(
  all: AssumedState['reports'],
  instance: DirectorInstance,
): InstanceState | 'off' | undefined {
  const { keepalived, instances } = reportOf(all, instance).director
  if (instance.isNext || keepalived === 'stopped' || keepalived === 'host down') return 'off'
  return Object.hasOwn(instances, instance.instance.name) ? instances[instance.instance.name] : undefined
}

/**
 * Returns the value of a tracker under the assumption.
 * A reload does not change that value, so the loaded model takes precedence.
 */
export function readTrackerValue(
  { reports: all, assumption }: AssumedState,
  instance: DirectorInstance,
  key: string,
): TrackerValue {
  const { director, failing } = reportOf(all, instance)
  const fails = failing.has(key) || assumption.failing?.get(director.name)?.has(key)
  const known = findTrackers(director.model).get(key) ?? findTrackers(instance.host.model).get(key)
  return (fails ? known?.failed : known?.healthy) ?? 0
}

/** Returns the trackers of an instance that keepalived really uses under the assumption. */
export function listActive(
  { assumption }: AssumedState,
  instance: DirectorInstance,
): readonly DetailedTracker[] {
  const all = listWatches(instance.instance)
  const { dropsScripts, dropsProcesses } = assumption
  if (!dropsScripts && !dropsProcesses) return all
  return all.filter(
    tracker =>
      !(dropsScripts && isDroppable(instance, tracker)) &&
      !(dropsProcesses && isDoubtfulProcess(instance, tracker)),
  )
}

/** True if this version of keepalived may ignore a tracked process of a sync group. A distribution may have fixed this. */
export function isDoubtfulProcess({ host }: DirectorInstance, { kind, isOfGroup }: DetailedTracker): boolean {
  if (kind !== 'process' || !isOfGroup) return false
  const { version } = host.model.global
  return version === unknownVersion || isNewer(changes.tracksGroupProcesses.since, version)
}

/** True if keepalived runs this script. It only does if some instance of the loaded file uses it. */
export function runsScript(
  { reports: all, assumption }: AssumedState,
  member: DirectorInstance,
  key: string,
): boolean {
  const { model } = reportOf(all, member).director
  if (!findTrackers(model).get(key)?.isUsed) return false
  return (
    !assumption.dropsScripts ||
    model.instances.some(instance =>
      listWatches(instance).some(
        watch =>
          keyOfTracker(watch) === key &&
          !watch.ignoredFor &&
          !isDroppable({ instance, host: { model } }, watch),
      ),
    )
  )
}

/**
 * True if this version of keepalived may ignore the tracker: a script or file without weight, in an instance with a sync
 * group or with priority 255.
 */
export function isDroppable(
  {
    instance,
    host,
  }: { readonly instance: DirectorInstance['instance']; readonly host: Pick<SimulatedDirector, 'model'> },
  { kind, weight, isOfGroup }: DetailedTracker,
): boolean {
  const { version } = host.model.global
  const isAffected = instance.candidate?.group !== undefined || instance.priority.value === 255
  return (
    isAffected &&
    (kind === 'script' || kind === 'file') &&
    weight === 0 &&
    !isOfGroup &&
    mayBeAffected(version)
  )
}

/** Sums the effects of the trackers into a priority and a FAULT flag. `isCut` means that the instance's interface has no link. */
export function toCondition(
  member: DirectorInstance,
  effects: readonly TrackerEffect[],
  readInterface: (key: string) => TrackerValue,
): InstanceCondition {
  const { instance } = member
  const lacksPeers = instance.unicastPeers.length === 0 && hasSwitch(instance, 'unicast_fault_no_peer')
  const own = instance.interface?.value
  return {
    priority: addEffects(instance.priority.value, effects),
    isFault: lacksPeers || effects.includes('FAULT'),
    isWaiting: false,
    isCut: own !== undefined && readInterface(keyOfTracker({ kind: 'interface', name: own })) !== 0,
  }
}

function mayBeAffected(version: string): boolean {
  return (
    version === unknownVersion ||
    (!isNewer(changes.dropsGroupScripts.since, version) && isNewer(changes.keepsGroupScripts.since, version))
  )
}
