/** The third stage sets the state of each problem from its basis and the evidence. It knows no rule by its id. */

import type { Basis } from '@lvs/checks/rules'
import type { State } from '@lvs/plugin'
import { hasTrait } from '#rules/rule-index.ts'
import type { Facts } from '../facts.ts'
import type { Harm } from '../fault.ts'
import { findBasis, type Problem } from '../problem.ts'
import { type Comparison, compareWithEvidence, type Support } from './compare.ts'
import { type Treatment, treatments } from './treatments.ts'

// biome-ignore format: it is a table
const table: Readonly<Record<Basis | 'assumed', Readonly<Record<Support, Treatment>>>> = {
  observed: { agrees: 'keep', none: 'keep',    contradicts: 'doubt',   disproves: 'doubt',   notLoaded: 'keep',     noClients: 'retire' },
  inferred: { agrees: 'keep', none: 'keep',    contradicts: 'doubt',   disproves: 'dismiss', notLoaded: 'postpone', noClients: 'retire' },
  assumed:  { agrees: 'keep', none: 'keep',    contradicts: 'dismiss', disproves: 'dismiss', notLoaded: 'dismiss',  noClients: 'retire' },
  risk:     { agrees: 'keep', none: 'keep',    contradicts: 'keep',    disproves: 'dismiss', notLoaded: 'keep',     noClients: 'retire' },
  lint:     { agrees: 'keep', none: 'keep',    contradicts: 'keep',    disproves: 'keep',    notLoaded: 'postpone', noClients: 'retire' },
}

/**
 * Returns the problems with their final states and their harm to clients. A dismissed one has the state OK.
 * @param states from --state, which has the last word. As in a single check, it cannot turn OK into an alarm
 */
export function weigh(
  problems: readonly Problem[],
  facts: Facts,
  states: ReadonlyMap<string, State>,
): Problem[] {
  return problems.flatMap(problem => {
    const chosen: State | undefined = findChosenState(problem, states)
    if (chosen === 'OK') return []
    const basis: Basis = findBasis(problem)
    const comparison: Comparison = compareWithEvidence(problem, basis, facts)
    const treatment: Treatment = table[problem.isAssumed ? 'assumed' : basis][comparison.support]
    const treated: Problem = treatments[treatment](problem, comparison, facts)
    if (treated.state === 'OK') return treated
    const final: Problem = { ...treated, state: chosen ?? treated.state }
    return { ...final, harm: { state: rateHarm(final, basis, chosen), targets: comparison.targets } }
  })
}

/** Returns the state of the service Clients, if they feel this problem. */
function rateHarm(
  { rule, state, clients, place }: Problem,
  basis: Basis,
  chosen: State | undefined,
): Harm['state'] {
  if (chosen === 'WARNING') return chosen
  // A request or a pool shows how many clients fail. A setting or a ping does not.
  const isCounted: boolean = basis === 'observed' && (place === 'service' || hasTrait(rule, 'of back end'))
  const isMany: boolean =
    clients === 'some fail' && state === 'CRITICAL' && (isCounted || chosen === 'CRITICAL')
  return clients === 'all fail' || isMany ? 'CRITICAL' : 'WARNING'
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
