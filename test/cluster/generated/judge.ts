import type { FindingOf } from '../../../lib/checks/core/finding.ts'
import { isOfDirector, type RealServerFacts } from '../../../lib/checks/lvs-realserver/facts.ts'
import { judgeOnDirector } from '../../../lib/checks/lvs-realserver/on-director/judge.ts'
import type { RealServerOptions } from '../../../lib/checks/lvs-realserver/options.ts'
import { describeTarget } from '../../../lib/checks/runtime/target.ts'
import { summarizeCertificates } from '../../../lib/cluster/agent/certificates.ts'
import { readAnswer } from '../../../lib/cluster/wire/read-answer.ts'
import type { Report } from '../../../lib/cluster/wire/report.ts'
import type { Snapshot } from '../../../lib/cluster/wire/snapshot.ts'
import { summarize } from '../../../lib/cluster/wire/summarize.ts'
import { writeAnswer } from '../../../lib/cluster/wire/write-answer.ts'
import { readCall } from '../../../lib/plugin/run/call.ts'
import { applyStates } from '../../../lib/plugin/run/run.ts'
import { checks } from '../../support/plan.ts'

/** A look before anything is judged. A report without a check, such as agent-silent, stays as it was. */
export interface Unjudged extends Omit<Snapshot, 'reports'> {
  readonly reports: readonly (MadeUpCheck | Report)[]
}

export interface MadeUpCheck extends Pick<Report, 'host' | 'port'> {
  /** Its command line. The first word is its name. */
  readonly words: readonly string[]
  readonly facts: unknown
  /** It ran on `host`, not on the monitoring host. */
  readonly byAgent?: true
}

/** Gives made-up facts to the real judges. */
export function judgeAll(unjudged: Unjudged): Snapshot {
  const reports = unjudged.reports.map((each): Report => {
    if (!('words' in each)) return each
    const report = judge(each)
    if (!each.byAgent) return report
    const answer = writeAnswer({ ...unjudged, reports: [report], views: [] })
    const [heard] = readAnswer(answer)?.reports ?? []
    if (heard === undefined) throw new Error(`the monitoring host refuses this answer: ${answer}`)
    return { ...heard, host: each.host }
  })
  return { ...unjudged, reports }
}

function judge({ words: [name = '', ...words], facts, byAgent: _, ...about }: MadeUpCheck): Report {
  const check = checks.get(name)
  if (check === undefined) throw new Error(`unknown check ${name}`)
  const call = readCall(check, words)
  if ('exitCode' in call) throw new Error(call.stdout)
  const values = { ...call.values, timeout: 10 }
  // The check would load this judge on demand, and nothing here can wait.
  const { local } = facts as RealServerFacts
  const judged =
    name === 'check_lvs_realserver' && isOfDirector(local)
      ? judgeOnDirector(local, values as unknown as RealServerOptions)
      : (call.mode.judge(facts, values) as FindingOf)
  const finding = applyStates(call, judged)
  return {
    ...about,
    check: name,
    target: describeTarget(call),
    ...summarize(finding),
    ...summarizeCertificates(call, facts),
  }
}
