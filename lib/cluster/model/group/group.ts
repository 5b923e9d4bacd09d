/**
 * The last stage of the cluster model: removes duplicates, joins the problems with one cause into faults, and chooses their
 * actions.
 */

import type { Fault } from '../fault.ts'
import type { ClusterParts } from '../parts.ts'
import type { Problem } from '../problem.ts'
import { refineProblemAdvice } from './advise.ts'
import { isDuplicate } from './duplicates.ts'
import { groupFaults } from './group-faults.ts'
import { listLocalEffects } from './local-effects.ts'
import { linkTraffic } from './traffic.ts'

/** The problems of a cluster, and the faults that they form. */
export interface GroupedProblems {
  /** Each problem once, in the order of the configuration. */
  readonly problems: readonly Problem[]
  readonly faults: readonly Fault[]
}

/** `explains` lists the problems that a problem explains although the dependency graph does not show that. */
export function groupByCause(weighed: readonly Problem[], parts: ClusterParts): GroupedProblems {
  const open: Problem[] = weighed.filter(({ state }) => state !== 'OK')
  const distinct: Problem[] = open.filter(problem => !isDuplicate(problem, open, parts))
  const { duplicates, effects } = linkTraffic(distinct)
  const problems: Problem[] = distinct
    .filter(problem => !duplicates.has(problem))
    .map(problem => ({
      ...refineProblemAdvice(problem, distinct, parts),
      explains: [
        ...(problem.explains ?? []),
        ...listLocalEffects(problem, distinct, parts),
        ...(effects.get(problem) ?? []),
      ],
    }))
  return { problems, faults: groupFaults(problems, parts) }
}
