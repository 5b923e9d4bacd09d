/** Asks for each fault what has changed since it worked, and how the failing host differs from one that works. */

import type { Cluster } from '../../model/cluster.ts'
import type { Fault } from '../../model/fault.ts'
import { hostsOf, type Problem } from '../../model/problem.ts'
import { identifySetting, joinHosts, type OnHosts, sumChanges } from '../../model/settings/changes.ts'
import { hasTrait } from '../../rules/rule-index.ts'
import type { Change, SectionDifference } from '../../wire/settings/pack.ts'
import type { GoodLook } from '../../wire/settings/schema.ts'
import { hasTakenOver, incubation, isCovered, listChanges, withoutEchoes } from './past.ts'
import { outranksCause, rate } from './rate.ts'
import { findWay, isBeside, namesFailing, type Way } from './way.ts'
import { findWorkingSibling, hasWorkedWithSameSettings } from './weak.ts'

export type Suspect =
  /** `earlier`: shortly before the last good look, or while this director was a standby. */
  | (OnHosts<Change> & { readonly found: 'changed' | 'earlier' })
  | (OnHosts<SectionDifference> & { readonly found: 'not loaded' })
  | (OnHosts<SectionDifference> & { readonly found: 'differs'; readonly other: string })

export interface Inquiry {
  readonly good: GoodLook | undefined
  /** The likeliest first. */
  readonly suspects: readonly Suspect[]
  /** The first suspect lies on the way, and no rule knows better. */
  readonly isLead: boolean
  /** The number of further changes since the last good look. */
  readonly more: number
  /** If nothing has changed on the way since then: the hosts that show it. */
  readonly unchanged: readonly string[]
  /** The hosts and back ends on the way whose settings are unknown. */
  readonly unseen: readonly string[]
  /** The cause is only a weak suspect. Its setting works on `workingHost`, or has worked before, or a change of the proxy is likelier. */
  readonly isWeak: boolean
  readonly workingHost: string | undefined
  readonly isProxyLikelier: boolean
}

const mostSuspects: number = 3
const handicaps: Readonly<Record<Suspect['found'], number>> = {
  changed: 0,
  'not loaded': 1,
  earlier: 4,
  differs: 7,
}

/** undefined for planned work, for a door, and if no host has sent its settings. */
export function inquire(fault: Fault, cluster: Cluster): Inquiry | undefined {
  const { alike, hurting, hurtsUsers } = fault
  const known: string[] = cluster.settings.listHosts()
  if (known.length === 0 || fault.isPlanned || fault.cause.rule === 'door-failed') return undefined
  const seen: Problem[] = hurting.filter(({ place }) => place === 'service')
  const good = cluster.settings.findGoodLook(seen.length > 0 ? seen : hurtsUsers ? hurting : alike)
  const way: Way = findWay(fault, good, cluster)
  const hosts: string[] = known.filter(each => way.hosts.has(each))
  const isOnWay = (suspect: Suspect): boolean => suspect.hosts.some(each => way.hosts.has(each))
  const changes = listChanges(known, good?.time ?? cluster.ended - incubation, cluster)
  const earlier = good === undefined ? [] : listEarlier(known, good, cluster).filter(isOnWay)
  const recent: Suspect[] = [...changes, ...earlier]
  const isProxyLikelier: boolean = recent.some(each => outranksCause(each, fault, way, cluster))
  const workingHost: string | undefined = findWorkingSibling(fault, way)
  const isWeak: boolean =
    isProxyLikelier ||
    workingHost !== undefined ||
    hasWorkedWithSameSettings(fault, way, good, recent, cluster)
  const isOpen: boolean = isWeak || (way.blamed.length === 0 && showsOnlySymptom(fault))
  const isNear = (each: Suspect): boolean =>
    way.blamed.includes(each.kind) || ((isOpen || hurtsUsers) && !isBeside(each, way))
  // Whatever has caused a failover, the clients depend on the new director.
  const isUntried = (each: Suspect): boolean =>
    each.hosts.every(host => good !== undefined && hasTakenOver(host, good, cluster))
  const older: Suspect[] = [...earlier, ...listDifferences(hosts, way, good, cluster)]
  const all: Suspect[] = [
    ...changes,
    ...listPending(known, cluster).filter(
      each => each.kind === 'keepalived' || (isOnWay(each) && isNear(each)),
    ),
    ...older.filter(each => isNear(each) || (each.found === 'earlier' && isUntried(each))),
  ]
  const suspects: Suspect[] = choose(
    all,
    isWeak
      ? {
          ...way,
          blamed: [isProxyLikelier ? 'proxy' : 'keepalived'],
          failing: way.hosts,
        }
      : way,
  )
  const [first] = suspects
  const unseen: string[] = [...way.hosts].filter(each => !cluster.settings.hasSent(each))
  // Beside a host that shows nothing, a change elsewhere needs a link to the fault.
  const isLikely = (each: Suspect): boolean =>
    isOnWay(each) && !isBeside(each, way) && (unseen.length === 0 || namesFailing(each, way))
  const isCalm: boolean =
    (isOpen || hurtsUsers) && !all.some(each => each.found === 'changed' && isOnWay(each))
  return {
    good,
    suspects,
    isLead: first !== undefined && isLikely(first) && (isOpen || first.kind === 'certificate'),
    more: changes.length - suspects.filter(({ found }) => found === 'changed').length,
    unchanged: isCalm ? hosts.filter(host => isCovered(host, good, cluster)) : [],
    unseen,
    isWeak,
    workingHost,
    isProxyLikelier,
  }
}

/** The hosts of a fault that have sent their settings before, but are silent. Only their console shows what has changed. */
export function listCutOff({ alike }: Fault, { settings }: Cluster): string[] {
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

function listEarlier(hosts: readonly string[], good: GoodLook, cluster: Cluster): Suspect[] {
  const all = hosts.flatMap(host => {
    const since: number = hasTakenOver(host, good, cluster) ? 0 : good.time - incubation
    // Over the whole journal, the repair of an older change is not a change.
    const changes = sumChanges(cluster.settings.readJournal(host)?.changes ?? [])
    return withoutEchoes(
      changes.filter(({ until }) => until > since && until <= good.time),
      host,
      cluster,
    )
  })
  return joinHosts(all)
    .sort((one, other) => other.until - one.until)
    .map(each => ({ ...each, found: 'earlier' }))
}

function listPending(hosts: readonly string[], cluster: Cluster): Suspect[] {
  const all = hosts.flatMap(host =>
    withoutEchoes(cluster.settings.comparePending(host).differences, host, cluster),
  )
  return joinHosts(all).map(each => ({ ...each, found: 'not loaded' }))
}

const mostCompared: number = 3

/** Those in which a failing host differs from all that work. */
function listDifferences(
  hosts: readonly string[],
  way: Way,
  good: GoodLook | undefined,
  cluster: Cluster,
): Suspect[] {
  const { settings, directors, findDirector } = cluster
  // A difference with which a host has worked explains nothing, and a newer one is among the changes.
  const unproven = hosts.filter(
    host => !good || !isCovered(host, good, cluster) || hasTakenOver(host, good, cluster),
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
    return withoutEchoes(own, host, cluster).map(each => ({ ...each, other }))
  })
  return joinHosts(all).map(each => ({ ...each, found: 'differs' }))
}

/** One action often changes many settings of one kind. They must not displace all others. */
function choose(all: readonly Suspect[], way: Way): Suspect[] {
  const hasWorked = ({ found, hosts }: Suspect): boolean =>
    found === 'earlier' && hosts.some(each => way.former.has(each))
  let left = all.map(suspect => ({
    suspect,
    points: rate(suspect, way) - handicaps[hasWorked(suspect) ? 'differs' : suspect.found],
  }))
  const chosen: Suspect[] = []
  while (chosen.length < mostSuspects && left.length > 0) {
    const { suspect: best } = left.reduce((one, other) => (other.points > one.points ? other : one))
    chosen.push(best)
    left = left.flatMap(({ suspect, points }) => {
      const isOnSameHost: boolean = suspect.hosts.some(each => best.hosts.includes(each))
      const isRepeat =
        isOnSameHost && identifySetting(suspect) === identifySetting(best) && suspect.found !== best.found
      if (suspect === best || isRepeat) return []
      return { suspect, points: points - (isOnSameHost && mayFollow(suspect, best) ? 3 : 0) }
    })
  }
  return chosen
}

/** A link takes its addresses with it, and an address its routes. */
function mayFollow({ name, kind, after }: Suspect, first: Suspect): boolean {
  if (name === first.name) return kind !== 'filter'
  const isGone: boolean = after === undefined && (kind === 'address' || kind === 'route')
  return (
    isGone &&
    ((first.kind === 'link' && first.name === 'state') ||
      (first.kind === 'address' && first.before !== undefined))
  )
}
