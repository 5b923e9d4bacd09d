/** Converts the findings of a judge that the cluster runs in place of a single check to problems of that check. */

import { group, statementsOf, worstFirst } from '@lvs/plugin'
import { override } from '@lvs/plugin/runner'
import type { Finding } from '#rules/findings.ts'
import type { Facts } from '../facts.ts'
import { toProblem } from '../normalize/findings.ts'
import type { Problem } from '../problem.ts'

/** The maximum number of problems from one call, so that a broken agent cannot keep the judge busy. */
const maxProblems: number = 50

/**
 * Converts findings to problems of the given check. The cluster judges in place of this check, so the --state options of its call
 * on that host apply. They may turn advice into a problem.
 */
export function reportAs(check: string, host: string, findings: readonly Finding[], facts: Facts): Problem[] {
  if (findings.length === 0) return []
  const given = facts.snapshot.reports.flatMap(report =>
    report.host === host && report.check === check ? (report.states ?? []) : [],
  )
  const result: Finding = override(
    group('', findings),
    new Map(given.map(({ rule, state }) => [rule, state])),
  )
  return worstFirst(statementsOf(result).filter(({ state }) => state !== 'OK'))
    .slice(0, maxProblems)
    .map(finding => toProblem(host, finding, facts, check))
}
