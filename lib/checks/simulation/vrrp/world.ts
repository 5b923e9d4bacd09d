/** What a situation says about each instance, with a guess for all that it leaves open. */
import type { Watch } from '#parsers/keepalived/candidate.ts'
import { changes, isNewer, unknownVersion } from '#parsers/keepalived/version.ts'
import type { Director, InstanceState, Situation } from '../situation.ts'
import { type Guesses, hasSwitch } from './adverts.ts'
import type { Doubt } from './course.ts'
import type { Seat } from './layout.ts'
import type { Condition } from './machine.ts'
import { addEffects, type TrackerEffect } from './priority.ts'
import { findTrackers, keyOf, listWatches, type Reading } from './trackers.ts'

/** One way to fill the gaps of a situation. */
export interface Assumption extends Guesses {
  /** What to report if it changes the result. */
  readonly doubt?: Doubt
  /** These unseen trackers fail: for each director, their keys of keyOf(). */
  readonly failing?: ReadonlyMap<string, ReadonlySet<string>>
  /** The instances of this director whose state is unknown take no part. */
  readonly absent?: string
  /** keepalived 2.1 ignores some scripts and files. */
  readonly dropsScripts?: true
  /** Before 2.2.0, keepalived ignores the processes of a sync group. */
  readonly dropsProcesses?: true
  /** Two MASTERs that should hear each other: by default neither does. */
  readonly hearing?: 'one way' | 'both ways'
  /** A FAULT state without a known cause ends with a reload. */
  readonly isCured?: true
  /** Among unknown addresses, the last director has the highest, not the first one. */
  readonly lastWinsTies?: true
}

/** A director, prepared for look-ups. */
interface DirectorReport {
  readonly director: Director
  readonly order: number
  readonly failing: ReadonlySet<string>
  readonly unseen: ReadonlySet<string>
}

export interface World {
  readonly reports: ReadonlyMap<string, DirectorReport>
  readonly assumption: Assumption
}

const reports = new WeakMap<Situation, World['reports']>()

export function findReports(situation: Situation): World['reports'] {
  const prepare = (director: Director, order: number): [string, DirectorReport] => {
    const failing = new Set(director.failing.map(keyOf))
    return [
      director.name,
      { director, order, failing, unseen: new Set(director.unseen.map(keyOf)).difference(failing) },
    ]
  }
  return reports.getOrInsertComputed(situation, () => new Map(situation.directors.map(prepare)))
}

export function reportOf(all: World['reports'], { director }: Seat): DirectorReport {
  return all.get(director) as DirectorReport
}

/** `off`: it does not run. undefined: its state is unknown. */
export function stateOf(all: World['reports'], seat: Seat): InstanceState | 'off' | undefined {
  const { keepalived, instances } = reportOf(all, seat).director
  if (seat.isNext || keepalived === 'stopped' || keepalived === 'host down') return 'off'
  return Object.hasOwn(instances, seat.instance.name) ? instances[seat.instance.name] : undefined
}

/** A reload does not change what a tracker reads, so the loaded model comes first. */
export function read({ reports: all, assumption }: World, seat: Seat, key: string): Reading {
  const { director, failing } = reportOf(all, seat)
  const fails = failing.has(key) || assumption.failing?.get(director.name)?.has(key)
  const known = findTrackers(director.model).get(key) ?? findTrackers(seat.host.model).get(key)
  return (fails ? known?.failed : known?.healthy) ?? 0
}

/** The watches that keepalived uses. */
export function listActive({ assumption }: World, seat: Seat): readonly Watch[] {
  const all = listWatches(seat.instance)
  const { dropsScripts, dropsProcesses } = assumption
  if (!dropsScripts && !dropsProcesses) return all
  return all.filter(
    each => !(dropsScripts && isDroppable(seat, each)) && !(dropsProcesses && isDoubtfulProcess(seat, each)),
  )
}

/** A distribution may have fixed this. */
export function isDoubtfulProcess({ host }: Seat, { kind, isOfGroup }: Watch): boolean {
  if (kind !== 'process' || !isOfGroup) return false
  const { version } = host.model.global
  return version === unknownVersion || isNewer(changes.tracksGroupProcesses.since, version)
}

/** keepalived only runs a script if some instance of the loaded file uses it. */
export function runsScript({ reports: all, assumption }: World, seat: Seat, key: string): boolean {
  const { model } = reportOf(all, seat).director
  if (!findTrackers(model).get(key)?.isUsed) return false
  return (
    !assumption.dropsScripts ||
    model.instances.some(instance =>
      listWatches(instance).some(
        each => keyOf(each) === key && !each.ignoredFor && !isDroppable({ instance, host: { model } }, each),
      ),
    )
  )
}

export function isDroppable(
  { instance, host }: { readonly instance: Seat['instance']; readonly host: Pick<Director, 'model'> },
  { kind, weight, isOfGroup }: Watch,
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

export function toCondition(
  seat: Seat,
  effects: readonly TrackerEffect[],
  readInterface: (key: string) => Reading,
): Condition {
  const { instance } = seat
  const lacksPeers = instance.unicastPeers.length === 0 && hasSwitch(instance, 'unicast_fault_no_peer')
  const own = instance.interface?.value
  return {
    priority: addEffects(instance.priority.value, effects),
    isFault: lacksPeers || effects.includes('FAULT'),
    isWaiting: false,
    isCut: own !== undefined && readInterface(keyOf({ kind: 'interface', name: own })) !== 0,
  }
}

function mayBeAffected(version: string): boolean {
  return (
    version === unknownVersion ||
    (!isNewer(changes.dropsGroupScripts.since, version) && isNewer(changes.keepsGroupScripts.since, version))
  )
}
