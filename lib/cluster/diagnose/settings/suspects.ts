/** Asks for each fault what has changed since it worked, and how the failing host differs from one that works. */

import type { Cluster } from '../../model/cluster.ts'
import type { Statement } from '../../model/problem.ts'
import { identifySetting, joinHosts, type OnHosts, sumChanges } from '../../model/settings/changes.ts'
import { hasTrait } from '../../rules/rule-index.ts'
import type { Change, SectionDifference } from '../../wire/settings/pack.ts'
import type { GoodLook } from '../../wire/settings/schema.ts'
import type { Fault } from '../fault.ts'
import { isGuess } from '../group-faults.ts'
import { hasTakenOver, incubation, isCovered, listChanges, withoutEchoes } from './past.ts'
import { findWay, isBeside, rate, type Way } from './way.ts'
import { type Alibi, findAlibi } from './weak.ts'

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
  /** The hosts on the way, and those of them without any change since the last good look. */
  readonly hosts: readonly string[]
  readonly unchanged: readonly string[]
  /** Why the cause is only a weak suspect. */
  readonly weak: Alibi | undefined
}

const mostSuspects: number = 3
const handicaps: Readonly<Record<Suspect['found'], number>> = {
  changed: 0,
  'not loaded': 1,
  earlier: 5,
  differs: 6,
}

/** undefined if settings cannot explain this fault, or are unknown. */
export function inquire(fault: Fault, cluster: Cluster): Inquiry | undefined {
  const { cause, alike, hurting, hurtsUsers } = fault
  const known: string[] = cluster.settings.listHosts()
  const isOfSilentHost: boolean =
    hasTrait(cause.rule, 'silent host') && cause.place !== 'VIP' && !known.includes(cause.host)
  const isOfMonitoring: boolean = fault.state === 'UNKNOWN' || hasTrait(cause.rule, 'of monitoring')
  if (known.length === 0 || fault.isPlanned || isOfMonitoring || isOfSilentHost) return undefined
  const seen: Statement[] = hurting.filter(({ place }) => place === 'service')
  const good = cluster.settings.findGoodLook(seen.length > 0 ? seen : hurtsUsers ? hurting : alike)
  const way: Way = findWay(fault, cluster)
  const hosts: string[] = known.filter(each => way.hosts.has(each))
  const asked: string[] = known.filter(
    each => hurtsUsers || way.hosts.has(each) || cluster.findDirector(each),
  )
  const changes = good === undefined ? [] : listChanges(asked, good.time, cluster)
  const unchanged: string[] = hosts.filter(
    host => isCovered(host, good, cluster) && !changes.some(each => each.hosts.includes(host)),
  )
  const earlier = good === undefined ? [] : listEarlier(hosts, good, cluster)
  const weak = findAlibi(fault, way, good, [...changes, ...earlier], cluster)
  const isOpen: boolean = weak !== undefined || cause.shows !== undefined || isGuess(fault)
  const isNear = (each: Suspect): boolean =>
    way.blamed.includes(each.kind) || (isOpen && !isBeside(each, way))
  const others: Suspect[] = [
    ...listPending(asked, cluster).filter(
      each => each.kind === 'keepalived' || each.hosts.some(host => way.hosts.has(host)),
    ),
    ...earlier.filter(isNear),
    ...listDifferences(hosts, way, good, cluster).filter(isNear),
  ]
  const suspects: Suspect[] = choose(
    [...changes, ...others],
    weak ? { ...way, blamed: ['keepalived'], failing: way.hosts } : way,
  )
  const [first] = suspects
  return {
    good,
    suspects,
    isLead: isOpen && first?.hosts.some(each => way.hosts.has(each)) === true && !isBeside(first, way),
    more: changes.length - suspects.filter(({ found }) => found === 'changed').length,
    hosts,
    unchanged,
    weak,
  }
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
    if (!isFailing && hosts.some(each => way.failing.has(each))) return []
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
  let left = all.map(suspect => ({ suspect, points: rate(suspect, way) - handicaps[suspect.found] }))
  const chosen: Suspect[] = []
  while (chosen.length < mostSuspects && left.length > 0) {
    const { suspect: best } = left.reduce((one, other) => (other.points > one.points ? other : one))
    chosen.push(best)
    left = left.flatMap(({ suspect, points }) => {
      const isOnSameHost: boolean = suspect.hosts.some(each => best.hosts.includes(each))
      const isRepeat =
        isOnSameHost && identifySetting(suspect) === identifySetting(best) && suspect.found !== best.found
      if (suspect === best || isRepeat) return []
      return { suspect, points: points - (isOnSameHost && suspect.name === best.name ? 3 : 0) }
    })
  }
  return chosen
}
