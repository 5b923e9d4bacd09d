import { makeStatus } from '../../lib/cluster/commands/status/output/status.ts'
import { renderStatus } from '../../lib/cluster/commands/status/output/text.ts'
import { inferFacts } from '../../lib/cluster/migrate/facts.ts'
import { report } from '../../lib/cluster/rules/cluster.ts'
import type { RuleId } from '../../lib/cluster/rules/findings.ts'
import { findRule } from '../../lib/cluster/rules/rule-index.ts'
import type { Report, SentProblem } from '../../lib/cluster/wire/report.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import { summarize } from '../../lib/cluster/wire/summarize.ts'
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
    about: {},
    clients,
    ...more,
  }
  return withFacts({ ...about, target: '', state: problem.state, problems: [problem], metrics: [] })
}

/** Adds the facts that a check with these problems and this perfdata would have observed. */
export function withFacts(report: Report): Report {
  return { ...report, observed: inferFacts(report) }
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

/** The occurrences of a snapshot that has seen an outage so many seconds before. */
export function afterOutage({ ended }: Snapshot, seconds: number, subject: string, pool?: string) {
  const last = ended - 1000 * seconds
  return { occurrences: { list: [{ kind: 'outage' as const, subject, pool, first: last, last }] } }
}
