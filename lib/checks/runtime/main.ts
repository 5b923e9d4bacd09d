/** The entry points that run a check or a command as a process: directly, with sudo, or through the privileged helper. */

import { realProbes, withGuard } from '@lvs/host/probes'
import { waitForClosing } from '@lvs/host/requests'
import { isAgentCheck, sshVariable } from '@lvs/host/system'
import type { Signal } from '@lvs/plugin'
import { AbortableSignal, describeProcess, type Result, run, runProcess } from '@lvs/plugin/runner'
import type { Check, CheckEnvironment } from './check.ts'
import type { FailedHelperCall } from './privileged-helper/helper-client.ts'
import { hasHelper } from './privileged-helper/settings.ts'
import { programService } from './program.ts'

/** Runs a command as a process: prints its result and exits with its code. */
export function main(start: (signal: AbortSignal) => Promise<Result> | Result): Promise<never> {
  const controller = new AbortController()
  // A person may read the output of a command in a pager, at any speed.
  return runGuarded(controller, () => start(controller.signal), Number.POSITIVE_INFINITY)
}

/** Runs a check with the arguments of this process: in the executable, or from its source with `node plugins/check_x.ts`. */
export function mainOf(check: Check): Promise<never> {
  const words: string[] = process.argv.slice(2)
  // This is not an AbortController, because Node would have to load that class first.
  const signal = new AbortableSignal()
  const runHere = () => runViaHelperIfAvailable(check, words, signal, ownProcess())
  // The monitoring host sets this variable in a call by ssh. `sudo` asks to run the check as root if its user may do that.
  if (process.env[sshVariable] !== 'sudo') return runGuarded(signal, runHere)
  return runGuarded(
    signal,
    async () => (await (await import('./as-root.ts')).runAsRoot(check.name, words, signal)) ?? runHere(),
  )
}

/**
 * Runs a check in the privileged helper if this user has one, and otherwise in this process.
 * `unanswered` is a failed call of `forwardCall`; the helper is then not called again.
 */
export async function runViaHelperIfAvailable(
  check: Check,
  words: readonly string[],
  signal: Signal,
  surroundings: CheckEnvironment,
  unanswered?: FailedHelperCall,
): Promise<Result> {
  if (unanswered)
    return (await import('./privileged-helper/call.ts')).runWithoutHelper(
      check,
      words,
      signal,
      surroundings,
      unanswered,
    )
  if (!isAgentCheck(check.name) || !hasHelper()) return run(check, words, signal, surroundings)
  return (await import('./privileged-helper/call.ts')).runBehindHelper(check, words, signal, surroundings)
}

/** Returns the environment for a check that has this process to itself. */
export function ownProcess(): CheckEnvironment {
  return describeProcess(programService, realProbes)
}

/** Runs the work of a process, and makes sure that its child programs and connections end with it. */
function runGuarded(
  controller: { abort(): void },
  start: () => Promise<Result> | Result,
  maxWait?: number,
): Promise<never> {
  const work = async (): Promise<Result> => {
    const result: Result = await withGuard(start)
    await waitForClosing()
    return result
  }
  return runProcess(programService, controller, work, maxWait)
}
