import { type CheckEnvironment, type FailedHelperCall, runViaHelperIfAvailable } from '@lvs/checks/runtime'
import { sshVariable } from '@lvs/host/system'
import type { Signal } from '@lvs/plugin'
import { containsFlag, type Result, renderLine } from '@lvs/plugin/runner'
import { makeResult, parseCommand } from '#load/options/command.ts'
import { sshService } from '#wire/ssh-call.ts'
import { type AllowedChecks, authorizeCall } from './allowed.ts'
import { splitCommand } from './forward.ts'
import { sshCommandHelp, sshCommandOptions } from './options.ts'

/**
 * `lvs-checks ssh-command`: the forced command of a key in authorized_keys. It runs the check in SSH_ORIGINAL_COMMAND, if the key
 * allows that call. It starts no shell, and never runs as root by itself.
 * `unanswered` is set if this call has already failed at the privileged helper, which is then not queried again.
 */
export async function runSshCommand(
  argv: readonly string[],
  signal: Signal,
  surroundings: CheckEnvironment,
  checks: AllowedChecks,
  unanswered?: FailedHelperCall,
): Promise<Result> {
  if (containsFlag(sshCommandOptions, argv, 'help')) return makeResult('UNKNOWN', sshCommandHelp())
  const parsed = parseCommand(sshCommandOptions, argv)
  if (!parsed.ok) return refuse(parsed.problem)
  try {
    const words: string[] = splitCommand(process.env.SSH_ORIGINAL_COMMAND ?? '')
    const admitted = await authorizeCall(words, parsed.values.allow, 'this key', checks, surroundings.probes)
    process.env[sshVariable] = 'user'
    return await runViaHelperIfAvailable(admitted.check, admitted.argv, signal, surroundings, unanswered)
  } catch (error) {
    if (error instanceof RangeError) return refuse(error.message)
    throw error
  }
}

function refuse(text: string): Result {
  return makeResult('UNKNOWN', renderLine(sshService, 'UNKNOWN', text))
}
