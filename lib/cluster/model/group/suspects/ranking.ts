/**
 * Finds and rates the suspects of one fault: the settings that changed since it last worked, and those in which a failing
 * host differs from a working one.
 */

import { namesOf } from '@lvs/checks/core'
import { hasTrait, isMistakeInFile } from '#rules/rule-index.ts'
import type { SectionDifference, SettingChange } from '#wire/settings/pack.ts'
import type { Fault } from '../../fault.ts'
import type { Problem } from '../../problem.ts'
import { identifySetting, joinHosts, type OnHosts, sumChanges } from '../../settings/changes.ts'
import type { GoodSnapshot } from '../../settings/settings.ts'
import type { FaultContext } from '../context.ts'
import { isDoubt } from '../impacts.ts'
import { hasWorkedWithSameSettings } from './doubtful-causes.ts'
import { type FaultPath, findFaultPath, listSettingWords, mentionsFailingPart } from './fault-path.ts'
import { type FaultAnalysis, isBlamed, outranksCause, rateSuspect } from './rate.ts'
import {
  hasTakenOver,
  isCoveredByJournal,
  listChanges,
  maxImpactDelayMs,
  withoutKeepalivedIpvsChanges,
} from './recent-changes.ts'

export type Suspect =
  /** `earlier` means that the change was made before the last good snapshot. */
  | (OnHosts<SettingChange> & { readonly found: 'changed' | 'earlier' })
  | (OnHosts<SectionDifference> & { readonly found: 'not loaded' })
  | (OnHosts<SectionDifference> & { readonly found: 'differs'; readonly other: string })

/** Why the finding of a rule is an unlikely cause of its fault. */
export type Weakness = 'unchanged' | 'proxy changed' | 'unlinked'

/** All suspects of a fault, including those that no alert would show. */
export interface SuspectRanking {
  readonly own: FaultAnalysis
  readonly good: GoodSnapshot | undefined
  readonly weakness: Weakness | undefined
  /** True if no rule names a setting to fix. */
  readonly lacksFix: boolean
  /** All changes since the last good snapshot. */
  readonly changes: readonly OnHosts<SettingChange>[]
  /** The suspects, likeliest first. */
  readonly rated: readonly RatedSuspect[]
}

/**
 * Rates and sorts the suspects of a fault.
 * Returns undefined for planned work, for a test request that the monitoring host could not judge, and if no host has sent
 * its settings.
 */
export function rankSuspects(fault: Fault, context: FaultContext): SuspectRanking | undefined {
  const { alike, hurting: affecting, hurtsUsers } = fault
  const known: string[] = context.settings.listHosts()
  if (known.length === 0 || fault.isPlanned || isDoubt(fault.cause)) return undefined
  const seen: Problem[] = affecting.filter(({ place }) => place === 'service')
  const good = context.settings.findGoodSnapshot(seen.length > 0 ? seen : hurtsUsers ? affecting : alike)
  const path: FaultPath = findFaultPath(fault, good, context)
  const hosts: string[] = known.filter(each => path.hosts.has(each))
  const changes = listChanges(known, good?.time ?? context.ended - maxImpactDelayMs, context)
  const earlier =
    good === undefined ? [] : listEarlier(known, good, context).filter(each => isOnPath(each, path))
  const recent: Suspect[] = [
    ...changes,
    ...earlier.filter(({ until }) => until > Number(good?.time) - maxImpactDelayMs),
  ]
  const { check, rule } = fault.cause
  const weaknesses: Record<Weakness, boolean> = {
    // keepalived runs with most mistakes in its file, and the rules know the effects of the others.
    unlinked: fault.isUnproven && isMistakeInFile(check, rule),
    'proxy changed': recent.some(suspect => outranksCause(suspect, fault, path)),
    unchanged: hasWorkedWithSameSettings(fault, path, good, recent, context),
  }
  const weakness = (Object.keys(weaknesses) as Weakness[]).find(key => weaknesses[key])
  const isWeak: boolean = weakness !== undefined
  // After the removal of a rule that accepts, a check blames the next rule that drops.
  const lacksRule: boolean = fault.shared?.cut?.kind === 'filter' && fault.shared.cut.after === undefined
  const lacksFix: boolean = isWeak || lacksRule || (path.blamed.length === 0 && showsOnlySymptom(fault))
  const own: FaultAnalysis = { fault, way: path, context, isOpen: lacksFix || fault.isUnproven, isWeak }
  const all: Suspect[] = [
    ...changes,
    // Without a reload, an edit has no effect. But the rules read keepalived.conf, and an old address or certificate may fail.
    ...listPending(known, context).filter(
      suspect => suspect.kind !== 'proxy' || mentionsFailingPart(suspect, path) || isBlamed(suspect, own),
    ),
    ...earlier.filter(each => good !== undefined && hasLateEffect(each, good, own)),
    ...listDifferences(hosts, path, good, context).filter(
      difference => own.isOpen || isBlamed(difference, own),
    ),
  ]
  const rated: RatedSuspect[] = all
    .map(
      (suspect): RatedSuspect => ({
        suspect,
        rating: rateSuspect(suspect, own) - findPenalty(suspect, path),
      }),
    )
    .filter(({ rating }) => rating >= minRating)
    .sort((one, other) => other.rating - one.rating)
  return { good, weakness, own, lacksFix, changes, rated }
}

export function isOnPath({ hosts }: Pick<Suspect, 'hosts'>, path: FaultPath): boolean {
  return hosts.some(host => path.hosts.has(host))
}

/**
 * True if a change from before the last good snapshot can still explain the fault.
 * The cluster has worked with it, so a failover must have put it into effect, or its impact must be delayed.
 */
function hasLateEffect(change: OnHosts<SettingChange>, good: GoodSnapshot, own: FaultAnalysis): boolean {
  const { fault, way: path, context, isOpen } = own
  const { hosts, until } = change
  if (hosts.every(host => hasTakenOver(host, good, context))) return true
  if (until <= good.time - maxImpactDelayMs) return false
  // A rule may see the wrong setting before clients are affected.
  if (isBlamed(change, own)) return until > (context.settings.findGoodSnapshot(fault.alike)?.time ?? 0)
  // If the failures began with a failover, the former director has worked with this change.
  if (path.successors.length > 0 && hosts.some(host => good.active.includes(host) && !path.hosts.has(host)))
    return false
  if (!isOpen) return false
  return mentionsFailingPart(change, path) || !listSettingWords(change).some(word => path.working.has(word))
}

/**
 * True if the rule of the cause only reports a symptom.
 * For a silent host, a stopped program or lost packets, the rule knows the next step.
 */
function showsOnlySymptom(fault: Fault): boolean {
  const { rule, shows, place, values } = fault.cause
  if (hasTrait(rule, 'silent host') && place !== 'VIP') return false
  if (shows === 'keepalived' || shows === 'way' || values.program !== undefined) return false
  return shows !== undefined || place === 'service' || hasTrait(rule, 'of traffic') || fault.isUnproven
}

function listEarlier(
  hosts: readonly string[],
  good: GoodSnapshot,
  context: FaultContext,
): (OnHosts<SettingChange> & { found: 'earlier' })[] {
  const all = hosts.flatMap(host => {
    // Over the whole journal, the repair of an older change is not a change.
    const changes = sumChanges(context.settings.readChanges(host))
    return withoutKeepalivedIpvsChanges(
      changes.filter(({ until }) => until <= good.time),
      host,
      context,
    )
  })
  return joinHosts(all)
    .sort((one, other) => other.until - one.until)
    .map(each => ({ ...each, found: 'earlier' }))
}

function listPending(hosts: readonly string[], context: FaultContext): Suspect[] {
  const all = hosts.flatMap(host =>
    withoutKeepalivedIpvsChanges(context.settings.comparePending(host).differences, host, context),
  )
  return joinHosts(all).map(each => ({ ...each, found: 'not loaded' }))
}

const maxCompared: number = 3

/** Returns the settings in which a failing host differs from all working hosts that it is compared with. */
function listDifferences(
  hosts: readonly string[],
  path: FaultPath,
  good: GoodSnapshot | undefined,
  context: FaultContext,
): Suspect[] {
  const { settings, directors, findDirector } = context
  // A difference with which a host has worked explains nothing, and a newer one is among the changes.
  const unproven = hosts.filter(
    host => !good || !isCoveredByJournal(host, good, context) || hasTakenOver(host, good, context),
  )
  const all = unproven.slice(0, maxCompared).flatMap(host => {
    const twins: string[] = findDirector(host) ? namesOf(directors) : [...path.siblings]
    const isFailing: boolean = path.failing.has(host)
    if (!isFailing && good === undefined && hosts.some(host => path.failing.has(host))) return []
    const [other, ...rest] = twins
      .filter(twin => twin !== host && !path.failing.has(twin) && settings.of(twin).sections.length > 0)
      .slice(0, maxCompared)
    if (other === undefined) return []
    const compareWith = (twin: string) => settings.compare(settings.of(twin), settings.of(host)).differences
    const confirmed = rest.map(each => new Set(compareWith(each).map(identifySetting)))
    const differences = compareWith(other).filter(difference =>
      confirmed.every(keys => keys.has(identifySetting(difference))),
    )
    // A stopped keepalived has emptied its table.
    const hasTable: boolean = findDirector(other)?.keepalived.or(true) === true
    return withoutKeepalivedIpvsChanges(differences, host, context).flatMap(each =>
      each.kind === 'ipvs' && !hasTable ? [] : { ...each, other },
    )
  })
  return joinHosts(all).map(each => ({ ...each, found: 'differs' }))
}

export interface RatedSuspect {
  readonly suspect: Suspect
  readonly rating: number
}

const penalties: Readonly<Record<Suspect['found'], number>> = {
  changed: 0,
  'not loaded': 1,
  earlier: 1.5,
  differs: 2,
}

/**
 * Returns the points that a suspect loses if it is not a new change.
 * An earlier change on a standby only meets clients after its takeover, so it counts nearly as new.
 */
function findPenalty({ found, hosts }: Suspect, { successors }: FaultPath): number {
  return found === 'earlier' && hosts.every(host => successors.includes(host)) ? 0.5 : penalties[found]
}

/** The lowest rating of a suspect. An unknown sysctl that only differs on a failing host just reaches it. */
const minRating: number = 1
