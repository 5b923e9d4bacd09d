/** Runs a check through the privileged helper, and falls back to the rights of the user if that fails (ADR 0008). */

import { explainChangeable, type Failure, failure, type Probes } from '@lvs/host/probes'
import { helperService } from '@lvs/host/system'
import { exitCodes, type Signal } from '@lvs/plugin'
import {
  listGiven,
  loadCall,
  present,
  type Result,
  readCall,
  renderLine,
  run,
  runCall,
  withoutReason,
} from '@lvs/plugin/runner'
import { quote } from '@lvs/plugin/text'
import type { Check, CheckEnvironment } from '../check.ts'
import { callHelper, type FailedHelperCall } from './helper-client.ts'
import { listUnallowed } from './options.ts'
import { reportHelper } from './result.ts'

/** The timeout for a call with --extra-opts, because the options file may contain any -t. */
const maxSeconds: number = 3_600

/**
 * Lets the privileged helper run a check of this host.
 * If the helper does not run it, the check runs with the rights of this user.
 */
export async function runBehindHelper(
  check: Check,
  argv: readonly string[],
  signal: Signal,
  surroundings: CheckEnvironment,
): Promise<Result> {
  const { probes, colour, isTerminal } = surroundings
  const call = readCall(check, argv)
  // A call with `exitCode` is already a result, such as a usage error. Without --agent, check_lvs_cluster needs no helper.
  if ('exitCode' in call || (check.name === 'check_lvs_cluster' && !argv.includes('--agent')))
    return run(check, argv, signal, surroundings)
  // Only the helper can decide about --config: it also allows the file of the running keepalived, which this user may not see.
  const refused: string | undefined = listUnallowed(check.name, listGiven(call)).find(
    option => !option.startsWith('config='),
  )
  if (refused !== undefined) {
    const problem: Failure = failure(
      'denied',
      `the privileged helper does not allow the option ${quote(refused.replace(/=.*/s, ''))}`,
    )
    return runWithoutHelper(check, argv, signal, surroundings, { problem, seconds: 0 })
  }
  const seconds: number = call.values['extra-opts'].length > 0 ? maxSeconds : call.values.timeout
  const isNrpe: boolean = probes.environment('NRPE_PROGRAMVERSION').ok
  const answer = await callHelper(
    { words: [check.name, ...argv], colour, isTerminal, isNrpe },
    seconds,
    signal,
  )
  return 'problem' in answer ? runWithoutHelper(check, argv, signal, surroundings, answer) : answer
}

/**
 * Runs a check with the rights of this user, in the time that remains after `seconds` of waiting for the privileged helper.
 * The kind of `problem` is `denied` if the helper is not meant for this call, and `closed` if it does not run or has ended.
 */
export async function runWithoutHelper(
  check: Check,
  argv: readonly string[],
  signal: Signal,
  surroundings: CheckEnvironment,
  { problem, seconds, hasStayed }: FailedHelperCall,
): Promise<Result> {
  const call = await loadCall(check, argv, surroundings.probes, surroundings.isTerminal)
  if ('exitCode' in call) return withoutReason(call)
  const whyNoHelper: Failure =
    (problem.kind === 'closed' && (await findDistrustedProgram(surroundings.probes, problem))) || problem
  const probes: Probes = { ...surroundings.probes, whyNoHelper }
  const timeout: number = call.values.timeout - (problem.kind === 'denied' ? 0 : Math.floor(seconds))
  // The check only runs if half of -t is left. With less time, a healthy server might seem to be dead.
  if (timeout >= call.values.timeout / 2) {
    // With `isOwnProcess`, the age of this process counts as a slow start. A wait or earlier calls (`hasStayed`) must not.
    const isOwnProcess = seconds < 1 && !hasStayed && surroundings.isOwnProcess
    return runCall({ ...call, values: { ...call.values, timeout } }, signal, {
      ...surroundings,
      probes,
      isOwnProcess,
    })
  }
  // If an agent returns no data, the monitoring host shows only one line of its output.
  if (check.name === 'check_lvs_cluster')
    return {
      exitCode: exitCodes.UNKNOWN,
      stdout: renderLine(helperService, 'UNKNOWN', `the privileged helper fails: ${whyNoHelper.text}`),
    }
  return present(call, { finding: reportHelper(whyNoHelper) }, surroundings)
}

/**
 * Returns a failure if the privileged helper distrusts the binary because its path is changeable.
 * The supervisor exits for this reason, so it cannot report it itself.
 */
async function findDistrustedProgram(probes: Probes, { hint = [] }: Failure): Promise<Failure | undefined> {
  const about = await probes.describeFile(process.execPath)
  const [changeable] = about.ok ? about.value.changeable : []
  const distrust = changeable && explainChangeable(changeable.path)
  return distrust && { ...distrust, hint: [...(distrust.hint ?? []), ...hint.slice(0, 1)] }
}
