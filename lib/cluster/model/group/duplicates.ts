/** Removes duplicate problems. Several checks and rules may report one thing, and only the problem that shows most remains. */

import { hasTrait } from '#rules/rule-index.ts'
import { findHandler } from '../evaluate/handler-index.ts'
import type { ClusterParts } from '../parts.ts'
import { type Problem, shareService } from '../problem.ts'

/** True if another problem reports the same thing and shows more. */
export function isDuplicate(problem: Problem, all: readonly Problem[], parts: ClusterParts): boolean {
  const { rule, reportedRule = rule } = problem
  return findHandler(reportedRule).isDuplicate?.(problem, all, parts) ?? isOfErrorPage(problem, all)
}

/** True if a problem about wrong content only repeats an error status of the same service: an error page lacks the text too. */
function isOfErrorPage(problem: Problem, all: readonly Problem[]): boolean {
  const { rule, host, shows } = problem
  if (shows !== 'content' || hasTrait(rule, 'certificate') || hasTrait(rule, 'error answer')) return false
  return all.some(
    other => other.host === host && hasTrait(other.rule, 'error answer') && shareService(problem, other),
  )
}
