import { renderLine } from '../../core/render.ts'
import { sshService, sshVariable } from '../../core/ssh-call.ts'
import { exitCodes } from '../../core/state.ts'
import type { Signal } from '../../probe/signal.ts'
import { asksFor, parseOptions } from '../../runtime/cli/parse.ts'
import { runWithBestSight } from '../../runtime/main.ts'
import { type Result, run, type Surroundings } from '../../runtime/run.ts'
import { admitCall, type Loaders } from './allowed.ts'
import { readUsualCall, splitCommand } from './forward.ts'
import { sshCommandHelp, sshCommandOptions } from './options.ts'

/**
 * `lvs-checks ssh-command`: the forced command of a key. It starts no shell, and never runs as root by itself.
 * Call forwardToDoor() first: this function does not ask the door again about the usual call.
 */
export async function runSshCommand(
  argv: readonly string[],
  signal: Signal,
  surroundings: Surroundings,
  checks: Loaders,
): Promise<Result> {
  if (asksFor(sshCommandOptions, argv, 'help'))
    return { exitCode: exitCodes.UNKNOWN, stdout: sshCommandHelp() }
  const parsed = parseOptions(sshCommandOptions, argv)
  if (!parsed.ok) return refuse(parsed.problem)
  try {
    const words: string[] = splitCommand(process.env.SSH_ORIGINAL_COMMAND ?? '')
    const admitted = await admitCall(words, parsed.values.allow, 'this key', checks, surroundings.probes)
    process.env[sshVariable] = 'user'
    const runAdmitted = readUsualCall(argv) === undefined ? runWithBestSight : run
    return await runAdmitted(admitted.check, admitted.argv, signal, surroundings)
  } catch (error) {
    if (error instanceof RangeError) return refuse(error.message)
    throw error
  }
}

function refuse(text: string): Result {
  return { exitCode: exitCodes.UNKNOWN, stdout: renderLine(sshService, 'UNKNOWN', text) }
}
