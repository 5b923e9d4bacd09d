/** The host check of a director or a real server, beside the answer of its agent. */

import { report as reportOfDirector } from '../../checks/lvs-director/from-outside/rules.ts'
import { remoteRules } from '../../checks/lvs-realserver/from-outside/rules.ts'
import { fix } from '../../core/action.ts'
import { type Finding, makeReporter, override } from '../../core/finding.ts'
import { say, thisHost } from '../../core/phrase.ts'
import { type State, worst } from '../../core/state.ts'
import type { Checked } from '../agent/run-check.ts'
import { summarize } from '../agent/summarize.ts'
import { hasTrait } from '../rules/rule-index.ts'
import type { Report, SentProblem } from '../wire/answer.ts'

type HostReport = Omit<Report, 'host'>

export function isSilent({ problems }: HostReport): boolean {
  return problems.some(({ rule }) => hasTrait(rule, 'silent host'))
}

/**
 * The result of a host check if the agent has answered. The host is up then, although it may drop ping, or be behind a jump host.
 * Returns undefined if nothing is left of it.
 */
export function correctHostCheck({ report, options }: Checked): HostReport | undefined {
  const { check, problems } = report
  // Only ssh knows the aliases of its configuration.
  if (problems.length > 0 && problems.every(({ values }) => values?.reason === 'unresolved')) return undefined
  if (!isSilent(report)) return report
  const given = (options?.state ?? []) as readonly { readonly rule: string; readonly state: State }[]
  const states = new Map(given.map(({ rule, state }) => [rule, state]))
  const corrected = problems.flatMap(each =>
    hasTrait(each.rule, 'silent host') ? summarize(override(reportUp(check, each), states)).problems : each,
  )
  return { ...report, state: worst(['OK', ...corrected.map(({ state }) => state)]), problems: corrected }
}

function reportUp(check: string, { rule, about, values }: SentProblem): Finding {
  const text = say`${thisHost} does not answer ping, but its agent answers, so it is up`
  const facts = {
    about,
    values,
    actions: [fix('Accept ping from the monitoring host, also on the way there')],
  }
  if (check === 'check_lvs_director') return reportOfDirector('no-ping-reply', text, facts)
  const ofRealServer = { ...facts, case: 'in a cluster check, if its agent answers', variant: 'up' } as const
  return makeReporter(remoteRules)(rule === 'unreachable' ? rule : 'no-reply', text, ofRealServer)
}
