/** Removes duplicate problems. Several checks and rules may report one thing, and only the problem that shows most remains. */

import { hasTrait } from '#rules/rule-index.ts'
import { hasKnownReplicas } from '../evaluate/replicas.ts'
import { isDoubled } from '../evaluate/vip-ownership.ts'
import type { ClusterParts } from '../parts.ts'
import { isOfWebsite, type Problem, shareService } from '../problem.ts'

/** True if another problem reports the same thing and shows more. */
export function isDuplicate(problem: Problem, all: readonly Problem[], parts: ClusterParts): boolean {
  const { rule, reportedRule = rule, host, shows } = problem
  const hasOnHost = (test: (other: Problem) => boolean): boolean =>
    all.some(other => other !== problem && other.host === host && test(other))
  switch (reportedRule) {
    case 'split-brain':
    case 'duplicate-on-holder':
      return isSecondVipOwnerKnown(problem, all, parts)
    case 'flapping':
      return isFlappingTraced(problem, all)
    case 'back-end-down':
      return isLossKnown(problem, all)
    // A request through a VIP only meets such a replica by chance, and cannot name it.
    case 'replication-stopped':
      return problem.services?.values().some(each => hasKnownReplicas(each, parts)) === true
    case 'standby-failed':
      return (
        !isOfWebsite(problem) && hasOnHost(other => isCauseOnStandby(other) && shareService(problem, other))
      )
    case 'vip-not-routed':
      return hasOnHost(isSuspect)
    case 'source-lost':
      return isImpactStillSeen(problem, all)
    case 'status':
      return false
    // An error page lacks the expected text too.
    default:
      return (
        shows === 'content' &&
        !hasTrait(rule, 'certificate') &&
        hasOnHost(other => other.rule === 'status' && shareService(problem, other))
      )
  }
}

/**
 * True if another problem shows the second owner of a VIP better. The agents show two directors best.
 * The VIP owner shows a foreign host best: to the others, that is one of two unknown hosts.
 */
function isSecondVipOwnerKnown(
  problem: Problem,
  all: readonly Problem[],
  { findVip }: ClusterParts,
): boolean {
  const { report, reportedRule, host, vips = new Set() } = problem
  if (reportedRule === undefined) return report !== undefined && vips.values().map(findVip).some(isDoubled)
  const [vip = ''] = vips
  const [holder] = findVip(vip).holders
  return (
    host !== holder && all.some(other => other.host === holder && other.reportedRule && other.vips?.has(vip))
  )
}

/** True if the cluster has found the cause of this flapping in the logs of all directors. */
function isFlappingTraced({ rule, report, values, instances }: Problem, all: readonly Problem[]): boolean {
  if (report === undefined || values.window === undefined) return false
  return all.some(
    other => other.rule === rule && !other.report && instances?.isSubsetOf(other.instances ?? new Set()),
  )
}

/** True if the problems of empty pools already name these lost servers. One server may be in several pools. */
function isLossKnown({ variant, host, servers }: Problem, all: readonly Problem[]): boolean {
  const isInEmptyPool = (name: string): boolean =>
    all.some(problem => problem.rule === 'no-back-end' && problem.host === host && problem.servers?.has(name))
  return !variant && servers?.values().every(isInEmptyPool) === true
}

/**
 * True if a test request fails for each service of a lost source.
 * The doubt after a lost source only keeps an alarm from ending, and a failing request does the same.
 */
function isImpactStillSeen({ place, services = new Set() }: Problem, all: readonly Problem[]): boolean {
  const seen: Problem[] = all.filter(
    problem => problem.check === 'check_vip_service' && problem.clients === 'all fail',
  )
  return (
    place === 'service' &&
    services.values().every(service => seen.some(problem => problem.services?.has(service)))
  )
}

/** True for a problem with which the agent of a standby explains why a request to it fails. */
function isCauseOnStandby({ rule, values: { role }, breaks = [] }: Problem): boolean {
  return role === 'proxy' ? breaks.length > 0 : role !== undefined && rule !== 'standby-failed'
}

/**
 * True for a problem of a director that may explain its unreachable VIP.
 * The routers are only suspects if it has no such problem.
 */
function isSuspect({ rule, state, clients, traffic }: Problem): boolean {
  if (hasTrait(rule, 'guess') || traffic !== undefined) return false
  return state === 'CRITICAL' || (state === 'WARNING' && clients !== 'nothing yet')
}
