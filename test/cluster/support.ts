import { summarize } from '../../lib/cluster/agent/summarize.ts'
import { makeStatus } from '../../lib/cluster/commands/status/output/status.ts'
import { renderStatus } from '../../lib/cluster/commands/status/output/text.ts'
import { report } from '../../lib/cluster/rules/cluster.ts'
import type { RuleId } from '../../lib/cluster/rules/findings.ts'
import { findRule } from '../../lib/cluster/rules/rule-index.ts'
import type { Report, SentProblem } from '../../lib/cluster/wire/answer.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import { recorded } from '../lab/runner/recorded.ts'

export { recorded }

/** The cluster of the lab after planned work: d1 is MASTER. */
export const healthy = recorded('reload')

/** The output for a terminal without colours. */
export function show(facts: Snapshot, since?: number): string {
  return renderStatus(makeStatus(facts, since), { colour: false, isVerbose: false })
}

/** A check that reports one problem. */
export function reportOf(
  about: Pick<Report, 'host' | 'check' | 'port'>,
  rule: string,
  text: string,
  more: Partial<SentProblem> = {},
): Report {
  const clients = findRule(about.check, rule)?.clients ?? 'nothing yet'
  const problem: SentProblem = {
    rule: rule as RuleId,
    state: 'CRITICAL',
    text,
    mentions: [],
    about: {},
    clients,
    ...more,
  }
  return { ...about, target: '', state: problem.state, problems: [problem], metrics: [] }
}

export function withReports(facts: Snapshot, ...reports: readonly Report[]): Snapshot {
  return { ...facts, reports: [...facts.reports, ...reports] }
}

export function withSilentAgent(snapshot: Snapshot, host: string): Snapshot {
  const finding = report('agent-silent', 'NRPE gets no results', { values: { reason: 'no answer in time' } })
  const silence: Report = { host, check: 'check_lvs_cluster', target: '', ...summarize(finding) }
  return {
    ...snapshot,
    reports: [...snapshot.reports.filter(each => each.host !== host), silence],
    views: snapshot.views.filter(each => each.host !== host),
  }
}
