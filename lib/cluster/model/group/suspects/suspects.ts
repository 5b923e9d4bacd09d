/** Asks for each fault what has changed since it worked, and how the failing host differs from one that works. */

import { hasTrait } from '../../../rules/rule-index.ts'
import type { Change, SectionDifference } from '../../../wire/settings/pack.ts'
import type { GoodLook } from '../../../wire/settings/schema.ts'
import type { Fault } from '../../fault.ts'
import { hostsOf, type Problem } from '../../problem.ts'
import { identifySetting, joinHosts, type OnHosts, sumChanges } from '../../settings/changes.ts'
import { findSeverity } from '../../settings/effect.ts'
import type { Context } from '../context.ts'
import { hasTakenOver, incubation, isCovered, listChanges, withoutEchoes } from './past.ts'
import { type Case, isBlamed, isReadAtStart, outranksCause, points, rate } from './rate.ts'
import { findUnprovenHarm } from './unproven.ts'
import { findWay, listWords, namesFailing, type Way } from './way.ts'
import { findWorkingSibling, hasWorkedWithSameSettings } from './weak.ts'

export type Suspect =
  /** `earlier`: before the last good snapshot. */
  | (OnHosts<Change> & { readonly found: 'changed' | 'earlier' })
  | (OnHosts<SectionDifference> & { readonly found: 'not loaded' })
  | (OnHosts<SectionDifference> & { readonly found: 'differs'; readonly other: string })

export interface Inquiry {
  readonly good: GoodLook | undefined
  /** The likeliest first. */
  readonly suspects: readonly Suspect[]
  /** The first suspect is a good one, and no rule knows better. */
  readonly isLead: boolean
  /** The lead blocks or diverts the failing traffic, and has no rival. */
  readonly isClear: boolean
  /** If no cause is proven, and not all changes are suspects: when the first one was found. */
  readonly moreSince: number | undefined
  /** If nothing has changed on the way since then: the hosts that show it. */
  readonly unchanged: readonly string[]
  /** The cause is only a weak suspect. Its setting works on `workingHost`, or has worked before, or a change of the proxy is likelier. */
  readonly isWeak: boolean
  readonly workingHost: string | undefined
  readonly isProxyLikelier: boolean
}

/** undefined for planned work, for a door, and if no host has sent its settings. */
export function inquire(fault: Fault, context: Context): Inquiry | undefined {
  const { alike, hurting, hurtsUsers } = fault
  const known: string[] = context.settings.listHosts()
  if (known.length === 0 || fault.isPlanned || fault.cause.rule === 'door-failed') return undefined
  const seen: Problem[] = hurting.filter(({ place }) => place === 'service')
  const good = context.settings.findGoodLook(seen.length > 0 ? seen : hurtsUsers ? hurting : alike)
  const way: Way = findWay(fault, good, context)
  const hosts: string[] = known.filter(each => way.hosts.has(each))
  const isOnWay = (suspect: Suspect): boolean => suspect.hosts.some(each => way.hosts.has(each))
  const changes = listChanges(known, good?.time ?? context.ended - incubation, context)
  const earlier = good === undefined ? [] : listEarlier(known, good, context).filter(isOnWay)
  const recent: Suspect[] = [
    ...changes,
    ...earlier.filter(
      each =>
        good !== undefined &&
        (each.until > good.time - incubation || each.hosts.some(host => hasTakenOver(host, good, context))),
    ),
  ]
  const isProxyLikelier: boolean = recent.some(each => outranksCause(each, fault, way, context))
  const workingHost: string | undefined = findWorkingSibling(fault, way)
  const isWeak: boolean =
    isProxyLikelier ||
    workingHost !== undefined ||
    hasWorkedWithSameSettings(fault, way, good, recent, context)
  // After the removal of a rule that accepts, a check blames the next rule that drops.
  const lacksRule: boolean = fault.shared?.cut?.kind === 'filter' && fault.shared.cut.after === undefined
  const isOpen: boolean = isWeak || lacksRule || (way.blamed.length === 0 && showsOnlySymptom(fault))
  const own: Case = { fault, way, context, isOpen: isOpen || fault.isUnproven, isWeak }
  const rated: Rated[] = choose(
    [
      ...changes,
      // Without a reload, an edit has no effect. But the rules read keepalived.conf, and an old address or certificate may fail.
      ...listPending(known, context).filter(
        each => each.kind !== 'proxy' || namesFailing(each, way) || isBlamed(each, own),
      ),
      ...earlier.filter(each => good !== undefined && hasLateEffect(each, good, own)),
      ...listDifferences(hosts, way, good, context).filter(each => own.isOpen || isBlamed(each, own)),
    ],
    own,
  )
  const suspects: Suspect[] = rated.map(({ suspect }) => suspect)
  const isLead: boolean = hasLead(rated, isOpen, own)
  const isCalm: boolean = isOpen && seesWholeWay(own) && suspects.length === 0 && !changes.some(isOnWay)
  const hasMore: boolean =
    isOpen && (isLead || way.defect !== 'port') && changes.some(each => isOnWay(each) && each !== suspects[0])
  const firstTime: number = changes.reduce(
    (time, { until, loaded = until }) => Math.min(time, loaded),
    context.ended,
  )
  return {
    good,
    suspects,
    isLead,
    isClear: isLead && good !== undefined && rated.length === 1 && rated.every(isStrong),
    moreSince: hasMore ? firstTime : undefined,
    unchanged: isCalm ? hosts.filter(host => isCovered(host, good, context)) : [],
    isWeak,
    workingHost,
    isProxyLikelier,
  }
}

function seesWholeWay({ way, context }: Case): boolean {
  return way.defect === undefined && [...way.hosts].every(each => context.settings.hasSent(each))
}

/** @param lacksFix no rule names a setting to fix */
function hasLead([best]: readonly Rated[], lacksFix: boolean, own: Case): boolean {
  if (best === undefined) return false
  // After an edit of the proxy, clients may get the certificate of another website.
  if (own.fault.cause.rule === 'website-failed' && best.suspect.kind === 'proxy' && isStrong(best))
    return true
  if (!lacksFix) return best.suspect.kind === 'certificate' && best.suspect.found === 'not loaded'
  // A host without an agent may have changed too, so a suspect elsewhere must be a better one.
  return own.isWeak || best.rating >= (seesWholeWay(own) ? points.unknown : points.drastic - 1)
}

function isStrong({ suspect, rating }: Rated): boolean {
  return suspect.found === 'changed' && findSeverity(suspect) === 'drastic' && rating > points.drastic
}

/** The cluster has worked with this change. So it only counts if it has just come into effect, or if its harm may be delayed. */
function hasLateEffect(change: OnHosts<Change>, good: GoodLook, own: Case): boolean {
  const { fault, way, context, isOpen } = own
  const { hosts, kind, until } = change
  if (hosts.every(host => hasTakenOver(host, good, context))) return true
  if (isReadAtStart(change) && hosts.some(host => hasRestarted(host, good, context))) return true
  if (until <= good.time - incubation) return false
  // A rule may see the wrong setting before the clients feel it.
  if (isBlamed(change, own)) return until > (context.settings.findGoodLook(fault.alike)?.time ?? 0)
  // If the harm has begun with a failover, the former director has worked with this change.
  if (way.successors.length > 0 && hosts.some(each => good.active.includes(each) && !way.hosts.has(each)))
    return false
  if (!isOpen || kind === 'certificate' || kind === 'listener') return false
  // A closed port is nearly a proof. Only a new target may have waited for its health check.
  if (way.defect === 'port')
    return change.before !== undefined && namesFailing(change, way) && findSeverity(change) === 'drastic'
  return namesFailing(change, way) || !listWords(change).some(each => way.working.has(each))
}

function hasRestarted(host: string, { time }: GoodLook, { settings }: Context): boolean {
  const { changes = [] } = settings.readJournal(host) ?? {}
  return changes.some(
    ({ kind, name, until, loaded }) =>
      until > time &&
      (loaded !== undefined || (kind === 'program' && (name === 'start' || name === 'state'))),
  )
}

/** The hosts of a fault that have sent their settings before, but are silent. Only their console shows what has changed. */
export function listCutOff({ alike }: Fault, { settings }: Context): string[] {
  const silent = hostsOf(alike.filter(({ rule }) => rule === 'agent-silent' || hasTrait(rule, 'silent host')))
  return silent.filter(host => settings.readJournal(host) !== undefined && !settings.hasSent(host))
}

/** For a silent host, a stopped program or lost packets, the rule knows the next step. */
function showsOnlySymptom(fault: Fault): boolean {
  const { rule, shows, place, values } = fault.cause
  if (hasTrait(rule, 'silent host') && place !== 'VIP') return false
  if (shows === 'keepalived' || shows === 'way' || values.program !== undefined) return false
  return shows !== undefined || place === 'service' || hasTrait(rule, 'of traffic') || fault.isUnproven
}

function listEarlier(
  hosts: readonly string[],
  good: GoodLook,
  context: Context,
): (OnHosts<Change> & { found: 'earlier' })[] {
  const all = hosts.flatMap(host => {
    // Over the whole journal, the repair of an older change is not a change.
    const changes = sumChanges(context.settings.readJournal(host)?.changes ?? [])
    return withoutEchoes(
      changes.filter(({ until }) => until <= good.time),
      host,
      context,
    )
  })
  return joinHosts(all)
    .sort((one, other) => other.until - one.until)
    .map(each => ({ ...each, found: 'earlier' }))
}

function listPending(hosts: readonly string[], context: Context): Suspect[] {
  const all = hosts.flatMap(host =>
    withoutEchoes(context.settings.comparePending(host).differences, host, context),
  )
  return joinHosts(all).map(each => ({ ...each, found: 'not loaded' }))
}

const mostCompared: number = 3

/** Those in which a failing host differs from all that work. */
function listDifferences(
  hosts: readonly string[],
  way: Way,
  good: GoodLook | undefined,
  context: Context,
): Suspect[] {
  const { settings, directors, findDirector } = context
  // A difference with which a host has worked explains nothing, and a newer one is among the changes.
  const unproven = hosts.filter(
    host => !good || !isCovered(host, good, context) || hasTakenOver(host, good, context),
  )
  const all = unproven.slice(0, mostCompared).flatMap(host => {
    const twins: string[] = findDirector(host) ? directors.map(({ name }) => name) : [...way.siblings]
    const isFailing: boolean = way.failing.has(host)
    if (!isFailing && good === undefined && hosts.some(each => way.failing.has(each))) return []
    const [other, ...rest] = twins
      .filter(each => each !== host && !way.failing.has(each) && settings.of(each).sections.length > 0)
      .slice(0, mostCompared)
    if (other === undefined) return []
    const compareWith = (twin: string) => settings.compare(settings.of(twin), settings.of(host)).differences
    const confirmed = rest.map(each => new Set(compareWith(each).map(identifySetting)))
    const own = compareWith(other).filter(each => confirmed.every(keys => keys.has(identifySetting(each))))
    // A stopped keepalived has emptied its table.
    const hasTable: boolean = findDirector(other)?.keepalived.or(true) === true
    return withoutEchoes(own, host, context).flatMap(each =>
      each.kind === 'ipvs' && !hasTable ? [] : { ...each, other },
    )
  })
  return joinHosts(all).map(each => ({ ...each, found: 'differs' }))
}

interface Rated {
  readonly suspect: Suspect
  readonly rating: number
}

const handicaps: Readonly<Record<Suspect['found'], number>> = {
  changed: 0,
  'not loaded': 1,
  earlier: 1.5,
  differs: 2,
}

/** The earlier change of a standby only meets clients after its takeover, so it is nearly as good as a new one. */
function findHandicap({ found, hosts }: Suspect, { successors }: Way): number {
  return found === 'earlier' && hosts.every(each => successors.includes(each)) ? 0.5 : handicaps[found]
}

/** An unknown sysctl on a failing host just reaches this as a mere difference. */
const minRating: number = 1

/** Returns the best suspect, and a second one if that is nearly as good. */
function choose(all: readonly Suspect[], own: Case): Rated[] {
  if (isSideIssue(own)) return []
  const [best, ...others] = all
    .map((suspect): Rated => ({ suspect, rating: rate(suspect, own) - findHandicap(suspect, own.way) }))
    .filter(({ rating }) => rating >= minRating)
    .sort((one, other) => other.rating - one.rating)
  if (best === undefined) return []
  // Two directors differ because only one has loaded their common edit.
  const unloaded: Rated | undefined = others.find(
    ({ suspect }) =>
      suspect.found === 'not loaded' &&
      suspect.after === best.suspect.after &&
      identifySetting(suspect) === identifySetting(best.suspect),
  )
  if (unloaded !== undefined && own.fault.cause.peer !== undefined && !own.fault.hurtsUsers) return [unloaded]
  const rival: Rated | undefined = others.find(
    ({ suspect, rating }) => rating >= best.rating - 1 && isRival(suspect, best.suspect),
  )
  return rival === undefined ? [best] : [best, rival]
}

/** While something else may hurt the clients, the change behind a known cause or a lost result would only distract. */
function isSideIssue({ fault, context, isOpen }: Case): boolean {
  const { hurtsUsers, state, cause } = fault
  const isMinor: boolean =
    cause.values.ending === 'stopped' || (!hurtsUsers && (!isOpen || state === 'UNKNOWN'))
  return (
    isMinor &&
    (context.faults.some(each => each.cause !== cause && each.hurtsUsers) ||
      findUnprovenHarm(context) !== undefined)
  )
}

/** One edit often changes the same keyword in several blocks. */
function isRival({ found, kind, name }: Suspect, best: Suspect): boolean {
  return found === best.found && (name !== best.name || kind === 'filter')
}
