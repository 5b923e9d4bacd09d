/**
 * Groups the problems of a cluster into faults. A fault has one cause, the same problem on other hosts (`alike`), and the
 * problems that these explain (`consequences`). `shows` is the component that a problem shows to fail.
 */

import { worstImpact } from '@lvs/checks/rules'
import { groupAlike, type NonEmpty, orderBy } from '@lvs/host/data'
import type { Impact } from '@lvs/host/findings'
import { type State, severity, worst } from '@lvs/plugin'
import { hasTrait } from '#rules/rule-index.ts'
import type { Fault } from '../fault.ts'
import { findRole } from '../hosts.ts'
import type { ClusterParts, Director } from '../parts.ts'
import { affectsClients, isOfWebsite, isOutage, type Problem, places, problemsOf } from '../problem.ts'
import { listImpacts } from './impacts.ts'
import { traceOrigins } from './trace.ts'

/** A fault without its impacts, which depend on the consequences that remain in the end. */
type FaultDraft = Omit<Fault, 'impacts'>

/**
 * Groups the problems into independent faults. Those that affect clients come first.
 * What could not be checked, and planned work, come last.
 * It traces each problem to its root causes, and builds a draft for each group of equal causes. Consequences that only planned
 * work explains, but does not excuse, become faults of their own. Last, it sorts the faults, and lists each consequence once.
 */
export function groupFaults(problems: readonly Problem[], parts: ClusterParts): Fault[] {
  const isExpected = expectPlanned(parts)
  const origins = traceOrigins(problems, parts)
  const { causes = [], explained = [] } = Object.groupBy(problems, problem =>
    origins.get(problem)?.causes.has(problem) ? 'causes' : 'explained',
  )
  const uncertain = new Set(explained.filter(each => origins.get(each)?.isCertain === false))
  // Builds the fault of one group of causes: none for an unconfirmed guess, and two if it is only planned on some hosts.
  const makeDrafts = (alike: readonly Problem[]): FaultDraft[] => {
    const [cause] = alike
    if (cause === undefined) return []
    const own = new Set(alike)
    const consequences = explained.filter(each => origins.get(each)?.causes.isDisjointFrom(own) === false)
    // A guess only counts if it explains another problem.
    if (hasTrait(cause.rule, 'guess') && consequences.length === 0) return []
    const mayAffect = alike.some(isWebsiteInDowntime) ? [] : [...alike, ...consequences]
    const affecting = mayAffect.filter(each => affectsClients(each, consequences, parts))
    const hurtsUsers = affecting.length > 0
    const { planned = [], others = [] } = Object.groupBy(alike, each =>
      !hurtsUsers && isExpected(each) ? 'planned' : 'others',
    )
    // The same fault may be planned on one host, but not on another.
    if (planned.length > 0 && others.length > 0) return [...makeDrafts(others), ...makeDrafts(planned)]
    return [
      {
        cause,
        alike,
        consequences,
        uncertain,
        state: stateOf(cause, consequences),
        clients: findImpact(affecting) ?? (cause.clients === 'unknown' ? 'unknown' : 'nothing yet'),
        hurting: affecting,
        hurtsUsers,
        isUnproven: hurtsUsers && affecting.every(each => uncertain.has(each)),
        isPlanned: planned.length > 0,
      },
    ]
  }
  const drafts = groupByFault(causes).flatMap(makeDrafts)
  // Planned work must not hide the problem of another host, even if it may explain it.
  const { excused = [], open = [] } = Object.groupBy(drafts, ({ isPlanned }) =>
    isPlanned ? 'excused' : 'open',
  )
  const ofOpenFaults = new Set(open.flatMap(({ consequences }) => consequences))
  const unexcused = new Set(
    excused.flatMap(({ alike, consequences }) =>
      consequences.filter(
        consequence =>
          !isExpected(consequence) && !(consequence.place === 'service' && alike.some(isWebsiteInDowntime)),
      ),
    ),
  ).difference(ofOpenFaults)
  const ranked = [...drafts, ...groupByFault([...unexcused]).flatMap(makeDrafts)].toSorted(
    orderBy(
      each => each.isPlanned,
      each => !each.hurtsUsers,
      each => ['CRITICAL', 'WARNING', 'UNKNOWN'].indexOf(each.state),
      each => -countFailing(each),
      each => places.indexOf(each.cause.place),
    ),
  )
  // A consequence of two faults is listed once.
  const listed = new Set(unexcused)
  return ranked.map(draft => {
    const consequences = draft.consequences.filter(consequence => !listed.has(consequence))
    for (const consequence of consequences) listed.add(consequence)
    const impacts = listImpacts({ ...draft, consequences }, parts)
    return { ...draft, consequences, impacts, state: stateOf(draft.cause, consequences) }
  })
}

/** True for a website in a downtime on the director with its clients. Only such a downtime also excuses failing requests. */
function isWebsiteInDowntime({ values }: Problem): boolean {
  return values.downtime === 'website' && values.isHeld === true
}

/** Groups the causes that have the same key into one fault. */
function groupByFault(causes: readonly Problem[]): NonEmpty<Problem>[] {
  return groupAlike(causes.toSorted(compareWorstFirst), keyOf)
}

function compareWorstFirst(one: Problem, other: Problem): number {
  // A service says more about clients than a ping.
  return (
    severity(one.state) - severity(other.state) || places.indexOf(other.place) - places.indexOf(one.place)
  )
}

/** Returns the worst state of a cause and its consequences. A known fault does not become UNKNOWN because it blinds a check. */
function stateOf(cause: Problem, consequences: readonly Problem[]): State {
  return worst([cause.state, ...consequences.flatMap(({ state }) => (state === 'UNKNOWN' ? [] : state))])
}

/** Returns the key by which causes merge into one fault, such as the same rule on several real servers. */
function keyOf(problem: Problem): string {
  const { rule, variant, place, shows, servers = [], trackers, values, check } = problem
  // Hosts that give no result for the same reason are one fault.
  if (hasTrait(rule, 'no result')) return `${rule} ${values.reason}`
  if (isOfWebsite(problem)) {
    // The variant of `certificate-expires` is the expiry time, so the same certificate on several VIPs is one fault.
    const where: string = rule === 'certificate-expires' ? place : problem.host
    return `${rule} ${variant} ${where} ${values.downtime} ${problem.isDoubted}`
  }
  if (place === 'real server') return `${place} ${rule}`
  // The rules of a failing tracker only differ in who has the VIP afterwards, so the key omits the rule.
  if (shows === 'tracker' && trackers !== undefined) return `${shows} ${[...trackers].toSorted().join()}`
  const serverNames = [...servers].toSorted().join()
  // Failing services are one fault if they blame the same real servers. Without these, or in an outage, the reason counts.
  if (shows === 'service')
    return `${place} ${serverNames === '' || isOutage(problem) ? (values.reason ?? rule) : serverNames}`
  // Two errors of a kind in one file are two places to correct, but one piece of work.
  return check === 'check_keepalived_config'
    ? rule
    : `${place} ${rule} ${variant} ${serverNames} ${problem.about.pools ?? ''}`
}

/** Returns the worst impact on clients. What the checks of services have seen counts more than what other checks expect. */
function findImpact(affecting: readonly Problem[]): Impact | undefined {
  const seen = affecting.filter(({ place }) => place === 'service')
  return worstImpact(seen.length > 0 ? seen : affecting)
}

function countFailing(draft: FaultDraft): number {
  return problemsOf(draft).filter(({ place, state }) => place === 'service' && state === 'CRITICAL').length
}

/**
 * True if the checks only know what clients get, but not why. With `namesCause`, the server has said why.
 * A variant names failing servers, and `wrong-source` (a response from another address) points to the return path.
 */
export function isUnexplained({ rule, shows, variant, state, values }: Problem): boolean {
  if (rule === 'wrong-source' || values.namesCause) return false
  return state !== 'UNKNOWN' && ((shows === 'service' && variant === undefined) || shows === 'VIP')
}

/** Returns a function that tells whether a problem follows from planned work. It ignores whether clients are affected. */
function expectPlanned(parts: ClusterParts): (problem: Problem) => boolean {
  const { directors, planned: names, isOneHost, instances } = parts
  const usesVrrp = instances.length > 0 || directors.some(director => director.instances.or([]).length > 0)
  const [able = [], unknown = [], absent = []] = [true, undefined, false].map(ability =>
    directors.flatMap(director => (canHold(director, usesVrrp) === ability ? director.name : [])),
  )
  // A downtime does not excuse the last director that can hold the VIPs. A run on one host cannot know if it is the last.
  const [firstCandidate, ...otherCandidates] = able.length > 0 ? able : unknown
  const planned = new Set(
    names.filter(name => name !== firstCandidate || otherCandidates.length > 0 || isOneHost),
  )
  const isAnyPlanned = (...names: readonly (string | undefined)[]) =>
    names.some(name => planned.has(name ?? ''))
  return ({ rule, host, peer, place, servers, values }) => {
    // The rule has already matched the problem with the downtime of a website, a pool or its servers.
    if (values.downtime !== undefined) return true
    // Planned work on any director explains a VIP on an unexpected one.
    if (hasTrait(rule, 'unexpected role')) return isAnyPlanned(...able, ...unknown, ...absent)
    // Each restart of a director changes the roles of the others, but its absence does not.
    if (rule === 'flapping' && isAnyPlanned(...able)) return true
    const isOwn = (place === 'director' || place === 'real server') && isAnyPlanned(host, peer)
    // Other hosts report a real server too, for example its weight 0.
    return isOwn || servers?.isSubsetOf(planned) === true
  }
}

/** Whether a director can hold a VIP. undefined if that is unknown. */
function canHold({ instances, isUp }: Director, usesVrrp: boolean): boolean | undefined {
  const known = instances.or(undefined)
  if (known === undefined) return isUp.or(true) ? undefined : false
  return !usesVrrp || known.map(findRole).some(role => role !== 'stopped' && role !== 'FAULT')
}
