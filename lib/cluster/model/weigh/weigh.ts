/** The third stage sets the state of each problem. */

import type { State } from '../../../core/state.ts'
import type { Facts } from '../facts.ts'
import type { Problem } from '../problem.ts'
import { believeAnswers } from './answered.ts'
import { dropRefuted } from './refuted.ts'
import { limitToUsed } from './unused.ts'

/** @param states from --state */
export function weigh(
  problems: readonly Problem[],
  facts: Facts,
  states: ReadonlyMap<string, State>,
): Problem[] {
  const all: Problem[] = problems.flatMap(problem => {
    const state: State = findChosenState(problem, states) ?? problem.state
    return state === 'OK'
      ? []
      : limitToUsed(believeAnswers({ ...problem, state }, facts, states.has(problem.rule)), facts)
  })
  return dropRefuted(all, facts.snapshot, facts)
}

/** Returns the state that the user has chosen: for the whole cluster, or else for the call of one check. */
export function findChosenState(
  { rule, reportedRule = rule, report }: Problem,
  states?: ReadonlyMap<string, State>,
): State | undefined {
  return (
    states?.get(rule) ??
    states?.get(reportedRule) ??
    report?.states?.findLast(each => each.rule === rule)?.state
  )
}
