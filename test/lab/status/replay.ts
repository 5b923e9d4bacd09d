import { summarize, summarizeFacts } from '../../../lib/cluster/agent/summarize.ts'
import type { Report } from '../../../lib/cluster/wire/answer.ts'
import type { Look } from '../../../lib/cluster/wire/look.ts'
import { readAnswer } from '../../../lib/cluster/wire/read-answer.ts'
import { writeAnswer } from '../../../lib/cluster/wire/write-answer.ts'
import { applyStates, describeTarget, readCall } from '../../../lib/runtime/run.ts'
import { checks } from '../../support/plan.ts'

/** One run of `lvs-checks status` before anything was judged. A report without a check, such as agent-silent, stays as it was. */
export interface Recording extends Omit<Look, 'reports'> {
  readonly reports: readonly (RecordedCheck | Report)[]
}

export interface RecordedCheck extends Pick<Report, 'host' | 'peer' | 'port' | 'protocol'> {
  /** Its command line. The first word is its name. */
  readonly words: readonly string[]
  /** The seconds that it got: less than its -t, if the whole run had no more. */
  readonly timeout: number
  readonly facts: unknown
  /** It ran on `host`, not on the monitoring host. */
  readonly byAgent?: true
}

/** Judges the recorded facts with today's checks. */
export function replay(recording: Recording): Look {
  const reports = recording.reports.map((each): Report => {
    if (!('words' in each)) return each
    const report = judge(each)
    if (!each.byAgent) return report
    const answer = writeAnswer({ ...recording, reports: [report], views: [] })
    const [heard] = readAnswer(answer)?.reports ?? []
    if (heard === undefined) throw new Error(`the monitoring host refuses this answer: ${answer}`)
    return { ...heard, host: each.host }
  })
  return { ...recording, reports }
}

function judge({
  words: [name = '', ...words],
  timeout,
  facts,
  byAgent: _,
  ...about
}: RecordedCheck): Report {
  const check = checks.get(name)
  if (check === undefined) throw new Error(`unknown check ${name}`)
  const call = readCall(check, words)
  if ('exitCode' in call) throw new Error(call.stdout)
  const finding = applyStates(call, call.mode.judge(facts, { ...call.values, timeout }))
  return {
    ...about,
    check: name,
    target: describeTarget(call),
    ...summarize(finding),
    ...summarizeFacts(name, facts),
  }
}
