/**
 * Lists the facts about settings that the alarm of a fault shows: what has changed since it last worked, and how the
 * failing host differs from the others. None of them is called the cause, unless the rule of the fault blames that setting.
 */

import { namesOf, orderBy } from '@lvs/host/data'
import { findRule, hasTrait, isMistakeInFile } from '#rules/rule-index.ts'
import type { SectionDifference, SettingChange } from '#wire/settings/pack.ts'
import type { Fault } from '../../fault.ts'
import type { Service } from '../../parts.ts'
import { hostsOf, type Problem, problemsOf } from '../../problem.ts'
import { identifySetting, joinHosts, type OnHosts } from '../../settings/changes.ts'
import { isOfNetwork } from '../../settings/effect.ts'
import type { GoodSnapshot } from '../../settings/settings.ts'
import type { FaultContext } from '../context.ts'
import { isDoubt } from '../impacts.ts'
import { type FaultHosts, findFaultHosts } from './fault-hosts.ts'
import {
  hasTakenOver,
  isCoveredByJournal,
  listChanges,
  withoutKeepalivedIpvsChanges,
} from './recent-changes.ts'

/** A setting that has `changed`, that is edited but `not loaded`, or that `differs` from that of the host `other`. */
export type ListedSetting =
  | (OnHosts<SettingChange> & { readonly found: 'changed' })
  | (OnHosts<SectionDifference> & { readonly found: 'not loaded' })
  | (OnHosts<SectionDifference> & { readonly found: 'differs'; readonly other: string })

/** What the settings of the hosts show about one fault. */
export interface Inquiry {
  /** The last snapshot in which the fault was absent. */
  readonly good: GoodSnapshot | undefined
  /** The changes that the alarm lists. */
  readonly changes: readonly ListedSetting[]
  /** The number of further changes since that snapshot. */
  readonly omitted: number
  /** All settings in which the failing host differs from one that works. */
  readonly differences: readonly (ListedSetting & { readonly found: 'differs' })[]
  /** The changes and differences that the rule of the fault blames. */
  readonly blamed: readonly ListedSetting[]
  /** The hosts that the clients of the fault pass through. */
  readonly hosts: ReadonlySet<string>
  /** True if no rule knows the cause. */
  readonly isOpen: boolean
  /** The hosts whose journals show no change since that snapshot. Empty if something has changed, or if the cause is known. */
  readonly unchanged: readonly string[]
  /**
   * Why the finding of the rule is not the cause. `unchanged`: the setting that it blames was the same while all worked.
   * `unlinked`: it is a mistake in keepalived.conf that nothing links to the failure.
   */
  readonly doubt: 'unchanged' | 'unlinked' | undefined
}

/** The most changes that an alarm lists. */
export const maxListed: number = 2

/**
 * Compares the settings for one fault. Returns undefined for planned work, for a test request without a result, and if no host
 * has sent settings. A journal is the saved list of the changes of one host.
 * It finds the last good snapshot and the hosts on the path of the clients, lists their changes since, and selects those that the
 * rule blames. If no rule knows the cause (`isOpen`), all changes count, and so do the differences from working hosts.
 */
export function inquire(fault: Fault, context: FaultContext): Inquiry | undefined {
  const { cause, hurtsUsers } = fault
  const hostsWithSettings: string[] = context.settings.listHosts()
  // With `change`, the rule has found the change itself.
  if (hostsWithSettings.length === 0 || fault.isPlanned || isDoubt(cause) || cause.values.change)
    return undefined
  const good: GoodSnapshot | undefined = findLastGood(fault, context)
  const faultHosts: FaultHosts = findFaultHosts(fault, good, context)
  const hosts: string[] = hostsWithSettings.filter(host => faultHosts.all.has(host))
  const isOn = (some: ReadonlySet<string>, setting: ListedSetting) =>
    setting.hosts.some(host => some.has(host))
  const changesOnPath: ListedSetting[] = [
    ...(good ? listChanges(hostsWithSettings, good.time, context).sort(orderBy(({ until }) => until)) : []),
    ...listPending(hostsWithSettings, context),
  ].filter(setting => isOn(faultHosts.all, setting))
  const isBlamed = (setting: ListedSetting): boolean =>
    isOn(faultHosts.failing, setting) && blames(fault, setting)
  const doubt = findDoubt(fault, good, changesOnPath, context)
  // `isUnproven`: clients are affected, but the cause of this fault need not be the reason.
  const isOpen: boolean = doubt !== undefined || fault.isUnproven || showsOnlySymptom(cause)
  const blamed: ListedSetting[] = doubt ? [] : changesOnPath.filter(isBlamed)
  // A blamed change hides all others, unless the fault is a lost server (`member`) or an empty pool.
  // Otherwise all changes are listed if the cause is open, or if clients are affected (`hurtsUsers`).
  const isProven: boolean = blamed.length > 0 && cause.shows !== 'member' && cause.shows !== 'pool'
  const relevant: ListedSetting[] = !isProven && (isOpen || hurtsUsers) ? changesOnPath : blamed
  const isUnchanged: boolean =
    isOpen && changesOnPath.length === 0 && [...faultHosts.all].every(host => context.settings.hasSent(host))
  const differences = listDifferences(hosts, faultHosts, good, context).filter(
    each => (isOpen || isBlamed(each)) && !isOtherListener(each, fault),
  )
  // First comes the kind that the sentence of the fault refers to: keepalived.conf, or the network if servers are unreachable
  // (`way`). Then come the changes of the failing hosts.
  const byRelevance = orderBy<ListedSetting>(
    setting =>
      doubt === 'unchanged'
        ? setting.kind !== 'keepalived'
        : fault.shared?.location === 'way' && !isOfNetwork(setting),
    setting => !isOn(faultHosts.servers, setting),
    setting => !isOn(faultHosts.failing, setting),
    setting => setting.hosts.some(host => !faultHosts.failing.has(host)),
    setting => !isBlamed(setting),
  )
  return {
    good,
    doubt,
    isOpen,
    hosts: faultHosts.all,
    changes: relevant.toSorted(byRelevance).slice(0, maxListed),
    omitted: Math.max(0, relevant.length - maxListed),
    differences,
    blamed: doubt ? [] : [...blamed, ...differences.filter(isBlamed)],
    unchanged: isUnchanged ? hosts.filter(host => isCoveredByJournal(host, good, context)) : [],
  }
}

/**
 * Returns the last snapshot without the fault. Client traffic proves a fault late, so the time is also before its `lasted`.
 * `alike` is the cause on each host, and `hurting` are the problems that affect clients. A cause may be older than its impact, so
 * without a good snapshot for both, the failed requests alone decide.
 */
function findLastGood(
  { alike, hurting }: Fault,
  { settings, ended }: FaultContext,
): GoodSnapshot | undefined {
  const seen: Problem[] = hurting.filter(({ place }) => place === 'service')
  const good = settings.findGoodSnapshot([...alike, ...seen]) ?? settings.findGoodSnapshot(seen)
  const began: number = ended - 1000 * Math.max(0, ...hurting.map(({ values }) => values.lasted ?? 0))
  return good && { ...good, time: Math.min(good.time, began) }
}

/** True if the rule of the cause says that a setting of this kind is wrong. */
function blames({ cause }: Fault, { kind, name }: SectionDifference): boolean {
  const { check, rule, values } = cause
  if (hasTrait(values.reason ?? rule, 'certificate')) return kind === 'certificate'
  if (isMistakeInFile(check, rule)) return kind === 'keepalived'
  // A summarizing finding has the rule behind it in `reason`. `sysctl` limits the blame to sysctls with this text in their name.
  const { blames = [], sysctl = '' } = findRule(check, `${values.reason}`) ?? findRule(check, rule) ?? {}
  // A program that has stopped or started takes its listeners with it.
  if (kind === 'program' && name === 'state') return blames.includes('listener')
  return blames.includes(kind) && (kind !== 'sysctl' || name.includes(sysctl))
}

/** True for a listener on a port that no service of the fault uses. */
function isOtherListener({ kind, before, after = before }: SectionDifference, fault: Fault): boolean {
  const services: Service[] = problemsOf(fault).flatMap(({ services = [] }) => [...services])
  const used = services.flatMap(service => [service, ...service.servers])
  return kind === 'listener' && used.length > 0 && !used.some(({ port }) => after?.endsWith(`:${port}`))
}

/**
 * True if the rule only says what fails (`shows`), and blames no setting.
 * For a silent host, a stopped keepalived, a named `program` or lost packets (`way`), it knows the next step.
 */
function showsOnlySymptom({ check, rule, shows, place, values }: Problem): boolean {
  if (findRule(check, rule)?.blames || (hasTrait(rule, 'silent host') && place !== 'VIP')) return false
  if (shows === 'keepalived' || shows === 'way' || values.program !== undefined) return false
  return shows !== undefined || place === 'service' || hasTrait(rule, 'of traffic')
}

/** The keywords of keepalived.conf from which the checks derive what the other settings must be. */
const requirements: RegExp = /^(?:lb_kind|lvs_method|virtual_server|real_server|protocol|connect_port)$/

/** The kinds of settings that can begin to fail although nobody has changed them. */
const unsteadyKinds: readonly string[] = ['ipvs', 'certificate', 'program']

/**
 * Returns why the cause of a fault is in doubt. `unchanged`: its rule blames a setting that has not changed, whereas
 * keepalived.conf has begun to demand another value. The fix of the rule would then change healthy hosts.
 */
function findDoubt(
  fault: Fault,
  good: GoodSnapshot | undefined,
  changes: readonly ListedSetting[],
  context: FaultContext,
): Inquiry['doubt'] {
  const { check, rule } = fault.cause
  // keepalived runs with most mistakes in its file, and the rules know the effects of the others.
  if (fault.isUnproven && isMistakeInFile(check, rule)) return 'unlinked'
  const kinds = findRule(check, rule)?.blames ?? []
  if (good === undefined || kinds.length === 0 || kinds.some(kind => unsteadyKinds.includes(kind)))
    return undefined
  // A failover brings other settings into play.
  if (context.directors.some(({ name }) => hasTakenOver(name, good, context))) return undefined
  // True if the journal proves that no blamed setting of this host has changed.
  const isSame = (host: string): boolean =>
    isCoveredByJournal(host, good, context) &&
    !context.settings.listUncovered(host, good.time).some(({ kind }) => kinds.includes(kind)) &&
    !changes.some(change => change.hosts.includes(host) && blames(fault, change))
  // An added server does not count: it has never worked, so its old settings prove nothing.
  const isNewDemand = ({ kind, name, before }: ListedSetting): boolean =>
    kind === 'keepalived' && requirements.test(name) && (before !== undefined || !name.endsWith('_server'))
  return changes.some(isNewDemand) && hostsOf(fault.alike).every(isSame) ? 'unchanged' : undefined
}

/**
 * Lists the edits that no program has loaded yet. Those of a proxy have no effect, and are omitted.
 * The others matter: the rules read keepalived.conf from disk, and an old address or certificate may fail.
 */
function listPending(hosts: readonly string[], context: FaultContext): ListedSetting[] {
  const all = hosts.flatMap(host =>
    withoutKeepalivedIpvsChanges(context.settings.comparePending(host).differences, host, context),
  )
  return joinHosts(all).flatMap(each => (each.kind === 'proxy' ? [] : { ...each, found: 'not loaded' }))
}

/** The most working hosts with which a failing one is compared. */
const maxCompared: number = 3

/** Returns the settings in which the first failing host differs from all working hosts that it is compared with. */
function listDifferences(
  hosts: readonly string[],
  { failing, siblings }: FaultHosts,
  good: GoodSnapshot | undefined,
  context: FaultContext,
): Inquiry['differences'] {
  const { settings, directors, findDirector } = context
  // Choose a director that has taken over since, or a failing host without a journal.
  // A host with a journal has worked with its old differences, and its newer ones are among the changes.
  const host: string | undefined = hosts.find(each =>
    good && hasTakenOver(each, good, context)
      ? true
      : failing.has(each) && !isCoveredByJournal(each, good, context),
  )
  if (host === undefined) return []
  const [other, ...rest] = (findDirector(host) ? namesOf(directors) : [...siblings])
    .filter(twin => twin !== host && !failing.has(twin) && settings.of(twin).sections.length > 0)
    .slice(0, maxCompared)
  if (other === undefined) return []
  const compareWith = (twin: string) => settings.compare(settings.of(twin), settings.of(host)).differences
  const confirmed = rest.map(twin => new Set(compareWith(twin).map(identifySetting)))
  const differences = compareWith(other).filter(each =>
    confirmed.every(keys => keys.has(identifySetting(each))),
  )
  // A stopped keepalived has emptied its table.
  const hasTable: boolean = findDirector(other)?.keepalived.or(true) === true
  return withoutKeepalivedIpvsChanges(differences, host, context).flatMap(each =>
    each.kind === 'ipvs' && !hasTable ? [] : { ...each, other, found: 'differs' },
  )
}

/** Returns the hosts of a fault that have sent their settings before, but do not respond. Only their console shows what has changed. */
export function listCutOffHosts({ alike }: Fault, { settings }: FaultContext): string[] {
  const silent = hostsOf(
    alike.filter(({ rule, shows }) => shows === 'agent' || hasTrait(rule, 'silent host')),
  )
  return silent.filter(host => settings.readJournal(host) !== undefined && !settings.hasSent(host))
}
