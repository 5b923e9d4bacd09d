/** The host check of a director or a real server, beside the answer of its agent. */

import { report as reportOfDirector } from '../../../checks/lvs-director/from-outside/rules.ts'
import { remoteRules } from '../../../checks/lvs-realserver/from-outside/rules.ts'
import { fix } from '../../../core/action.ts'
import { type Finding, makeReporter, override } from '../../../core/finding.ts'
import { say, thisHost } from '../../../core/phrase.ts'
import { worst } from '../../../core/state.ts'
import { summarize } from '../../agent/summarize.ts'
import { hasTrait } from '../../rules/rule-index.ts'
import type { Report, SentProblem } from '../../wire/answer.ts'
import type { Look } from '../../wire/look.ts'

/** A host whose agent has answered is up, although it may drop ping, or be behind a jump host. */
export function trustAgents(look: Look): Look {
  const answering = new Set(look.views.map(({ host }) => host))
  const reports = look.reports.flatMap(each => (answering.has(each.host) ? correctHostCheck(each) : each))
  return { ...look, reports }
}

function correctHostCheck(report: Report): Report | [] {
  const { check, problems } = report
  // Only ssh knows the aliases of its configuration.
  if (report.observed?.isUnresolved) return []
  // Older looks contain the corrected result.
  const isSilence = ({ rule, variant }: SentProblem): boolean =>
    hasTrait(rule, 'silent host') && variant !== 'up'
  if (!problems.some(isSilence)) return report
  const states = new Map(report.states?.map(({ rule, state }) => [rule, state]))
  const corrected = problems.flatMap(each =>
    isSilence(each) ? summarize(override(reportUp(check, each), states)).problems : each,
  )
  return { ...report, state: worst(['OK', ...corrected.map(({ state }) => state)]), problems: corrected }
}

function reportUp(check: string, { rule, about }: SentProblem): Finding {
  const text = say`${thisHost} does not answer ping, but its agent answers, so it is up`
  const facts = {
    about,
    actions: [fix('Accept ping from the monitoring host, also on the way there')],
  }
  if (check === 'check_lvs_director') return reportOfDirector('no-ping-reply', text, facts)
  const ofRealServer = { ...facts, case: 'in a cluster check, if its agent answers', variant: 'up' } as const
  return makeReporter(remoteRules)(rule === 'unreachable' ? rule : 'no-reply', text, ofRealServer)
}
