/** Decides whether a concern (what would be wrong after a simulated failure) only repeats a problem that exists at present. */

import { isListedInExplains } from '@lvs/checks/rules'
import type { ClusterComponent } from '@lvs/host/findings'
import type { Concern, Problem } from '#model/problem.ts'
import { covers } from '#predict/broken.ts'
import type { ReasonId } from '#rules/concerns.ts'
import { ofElection, ofServers } from '#rules/failover.ts'
import { findLinks, findRule, hasTrait, isMistakeInFile } from '#rules/rule-index.ts'

/** The kinds of subject by which a concern is compared with a problem. */
const subjects = ['vips', 'services', 'websites', 'trackers'] as const

/**
 * The components whose faults lead to a concern with this `reason`; none for any other. Without a reason, its rule names them.
 */
const origins: Readonly<Partial<Record<ReasonId, readonly ClusterComponent[]>>> = {
  FAULT: ofElection,
  deaf: ['adverts'],
  'no such instance': ofElection,
  'sync group': ofElection,
  'not run': ['tracker'],
  'tracker ignored': ['tracker'],
  table: ofServers,
}

function listOrigins({ rule }: Concern): readonly ClusterComponent[] | undefined {
  return findRule('check_lvs_failover', rule)?.followsFrom
}

/** True if a concern says that a pool of a proxy would have too few servers. All such rules share the array `ofServers`. */
export function lacksBackends(concern: Concern): boolean {
  return concern.about.backEnds !== undefined && listOrigins(concern) === ofServers
}

/**
 * True if a concern only repeats a present fault, and would not remain after its repair. `isPresent`: clients have it already.
 * The `reason` of a concern is a word such as `deaf`, or the rule id of the problem from which it follows.
 */
export function repeatsFault(concern: Concern, problems: readonly Problem[]): boolean {
  const { state, about, values: { reason, isPresent } = {} } = concern
  if (isPresent) return true
  if (state === 'OK' || state === 'UNKNOWN') return false
  if (problems.some(problem => problem.rule === reason || explains(problem, concern))) return true
  // The pools of a proxy are simulated as they are, and they may share their servers.
  if (about.backEnds !== undefined)
    return lacksBackends(concern) && problems.some(({ rule }) => hasTrait(rule, 'of backend'))
  const causes: Problem[] = problems.filter(problem => mayCause(problem, concern))
  // A concern about several things is new unless a problem covers each of them.
  return (
    causes.length > 0 &&
    subjects.every(kind =>
      (about[kind] ?? []).every(name => causes.some(cause => covers(cause.about[kind], name))),
    )
  )
}

/**
 * True if the rule of a problem lists the concern under `explains`, as `RULE` or `RULE:REASON`, and they share their subjects.
 * A concern about servers has a `cause` instead of a `reason`. A problem without a list of subjects `covers` all.
 */
function explains(problem: Problem, { rule, about, values = {} }: Concern): boolean {
  return (
    isListedInExplains(findLinks(problem.check, problem), { rule, variant: values.reason ?? values.cause }) &&
    subjects.every(
      kind => !about[kind]?.length || about[kind].some(name => covers(problem.about[kind], name)),
    )
  )
}

/** True if a problem `shows` the failure of a component that leads to this concern, or makes one fail (`breaks`). */
function mayCause(problem: Problem, concern: Concern): boolean {
  const { about, values: { reason } = {} } = concern
  const parts: readonly ClusterComponent[] = (reason ? origins[reason] : listOrigins(concern)) ?? []
  // The IPVS tables are simulated as configured, so only a mistake in a file changes them.
  const isSimulated: boolean = about.services === undefined || isMistakeInFile(problem.check, problem.rule)
  return isSimulated && parts.some(part => problem.shows === part || problem.breaks?.includes(part))
}
