import type { Context } from '../../../lib/cluster/agent/run-check.ts'
import { gatherCluster } from '../../../lib/cluster/gather.ts'
import { clusterOptions } from '../../../lib/cluster/site/options.ts'
import type { Look } from '../../../lib/cluster/wire/look.ts'
import { writeAnswer } from '../../../lib/cluster/wire/write-answer.ts'
import { commonOptions } from '../../../lib/runtime/cli/common.ts'
import { parseOptions } from '../../../lib/runtime/cli/parse.ts'
import { startDeadline } from '../../../lib/runtime/clock.ts'
import { world } from '../../../lib/runtime/real-probes.ts'
import type { Result } from '../../../lib/runtime/run.ts'
import { parts } from '../../../plugins/parts.ts'
import type { RecordedCheck } from '../status/replay.ts'

export type Ran = Pick<RecordedCheck, 'words' | 'timeout' | 'facts'>

/** What one host has gathered. */
export interface HostRecord {
  readonly facts: Look
  /** For each report, the check behind it. null if none has finished on this host. */
  readonly ran: readonly (Ran | null)[]
  /** With --agent: the answer for the monitoring host. */
  readonly answer?: string | undefined
}

/** Gathers like check_lvs_cluster with these words, and prints a HostRecord. */
export async function record(argv: readonly string[], signal: AbortSignal): Promise<Result> {
  const parsed = parseOptions({ ...commonOptions, ...clusterOptions }, argv, 'config')
  if (!parsed.ok) return { exitCode: 3, stdout: parsed.problem }
  const { values } = parsed
  // Reports are copied on their way, but their lists of problems stay the same objects.
  const byProblems = new Map<unknown, Ran>()
  const listen: Context['listen'] = (words, { report, options, facts }) => {
    if (facts !== undefined)
      byProblems.set(report.problems, { words, timeout: Number(options?.timeout), facts })
  }
  const deadline = startDeadline(values.timeout, signal)
  const facts = await gatherCluster(parts, values, world, deadline, listen).finally(() => deadline.stop())
  const ran = facts.reports.map(({ problems }) => byProblems.get(problems) ?? null)
  const all: HostRecord = { facts, ran, answer: values.agent ? writeAnswer(facts) : undefined }
  return { exitCode: 0, stdout: JSON.stringify(all) }
}
