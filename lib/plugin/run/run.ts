/** Runs one call of a check within its deadline: gathers the facts, judges them, and renders the result. */

import type { Call, Check, Run, RunEnvironment, Supervisor, UnrenderedResult } from '../check.ts'
import type { Result } from '../output/print.ts'
import type { Action } from '../result/action.ts'
import { type Finding, override, state } from '../result/finding.ts'
import { loadCall, reportBug, withoutReason } from './call.ts'
import { startDeadline } from './clock.ts'
import { isStarved, overload } from './overload.ts'
import { present } from './present.ts'
import type { Signal } from './signal.ts'

/**
 * Runs one check. Re-entrant: any number of them may run at the same time in one process.
 * @param argv the words after the program name
 * @param signal stops the check early; the result is then UNKNOWN
 */
export async function run(
  check: Check,
  argv: readonly string[],
  signal: Signal,
  surroundings: RunEnvironment,
): Promise<Result> {
  const call = await loadCall(check, argv, surroundings.probes, surroundings.isTerminal)
  return 'exitCode' in call ? withoutReason(call) : runCall(call, signal, surroundings)
}

/** Runs a valid command line, and renders its result. */
export function runCall(call: Call, signal: Signal, surroundings: RunEnvironment): Promise<Result> {
  return examine(call, signal, surroundings)
    .then(examined => present(call, examined, surroundings))
    .catch(error => reportBug(call.check, error))
}

/** The result of a call that has not come to its end. */
export function reportUnfinished(call: Call, reason: string, hint?: readonly Action[]): Result {
  return present(call, { finding: state('UNKNOWN', `${call.check.name} ${reason}`, { actions: hint }) })
}

/** The result of a call that an overloaded host could not run. */
export function reportOverload(call: Call, reason: string): Result {
  return present(call, { finding: reportNoResult(call, reason, true) })
}

/**
 * Limits for the milliseconds that a process needs to start. After `slow`, even little computing takes long.
 * After `hopeless`, the check gives up at once: it might exceed the 60 s after which Nagios kills it and reports CRITICAL.
 * If a third of -t is longer, it replaces `hopeless`.
 */
const startMs = { slow: 3_000, hopeless: 10_000 }

/** Builds the UNKNOWN finding for a check without a result. It names the overload if this host is to blame. */
function reportNoResult({ check, mode, values }: Call, text: string, isOverloaded: boolean): Finding {
  if (!isOverloaded) return state('UNKNOWN', `${check.name} ${text}`)
  const finding: Finding = state('UNKNOWN', `${check.name} ${text}: ${overload.text}`, {
    actions: overload.hint,
  })
  return mode.judgeOverload?.(finding, values) ?? finding
}

/** Gathers the facts of a call within its deadline, and judges them. */
export async function examine(
  call: Call,
  signal: Signal,
  surroundings: RunEnvironment,
): Promise<UnrenderedResult> {
  const { check, values } = call
  const started: number = surroundings.isOwnProcess ? process.uptime() * 1000 : 0
  if (started > Math.max(startMs.hopeless, (values.timeout * 1000) / 3))
    return {
      finding: reportNoResult(call, `has needed ${Math.round(started / 1000)} s to start`, true),
    }
  const deadline = startDeadline(values.timeout, signal, surroundings.isHurried)
  const reportLate = (): Finding =>
    reportNoResult(call, `did not finish within ${values.timeout} s`, isStarved(deadline))
  const giveUp = (): Result => {
    const finding: Finding = reportLate()
    deadline.stop()
    return present(call, { finding }, surroundings)
  }
  const supervise = check.suite?.supervise ?? callDirectly
  const supervisor = supervise({
    call,
    surroundings,
    deadline,
    isSlow: started > startMs.slow,
    giveUp,
    signal,
  })
  let facts: unknown
  let finding: Finding
  try {
    const gathered = supervisor.gather().then(found => ({ found }))
    const first = await Promise.race([gathered, deadline.overdue])
    gathered.catch(() => undefined)
    facts = first?.found
    finding = first === undefined ? reportLate() : await supervisor.judge(facts)
  } finally {
    deadline.stop()
  }
  if (signal.aborted) finding = reportNoResult(call, 'was stopped before it finished', isStarved(deadline))
  const examined: UnrenderedResult = { finding: applyStates(call, finding), facts }
  return supervisor.conclude?.(examined) ?? examined
}

function callDirectly({ call: { mode, values }, surroundings, deadline }: Run): Supervisor {
  return {
    gather: () => mode.gather(values, surroundings.probes, deadline),
    judge: facts => mode.judge(facts, values),
  }
}

/** Applies --state and --strict. */
export function applyStates<F extends Finding>({ values }: Call, finding: F): F {
  const states = new Map(values.state.map(each => [each.rule, each.state]))
  return override(finding, states, values.strict)
}
