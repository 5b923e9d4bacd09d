import { renderLine } from '../../core/render.ts'
import { splitWords } from '../../core/shell-word.ts'
import { newerOptionsVariable, sshService, sshVariable } from '../../core/ssh-call.ts'
import { exitCodes } from '../../core/state.ts'
import type { Signal } from '../../probe/signal.ts'
import { asksFor, parseOptions } from '../../runtime/cli/parse.ts'
import { runWithBestSight } from '../../runtime/main.ts'
import type { Result, Surroundings } from '../../runtime/run.ts'
import { admitCall, type Loaders } from './allowed.ts'
import { sshCommandHelp, sshCommandOptions } from './options.ts'

/** `lvs-checks ssh-command`: the forced command of a key. It starts no shell, and never runs as root by itself. */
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
    return await runWithBestSight(admitted.check, admitted.argv, signal, surroundings)
  } catch (error) {
    if (error instanceof RangeError) return refuse(error.message)
    throw error
  }
}

/** The check that a client has asked for. The variables before it have no effect, except that with further options. */
export function splitCommand(line: string): string[] {
  const words: string[] = splitWords(line)
  const start: number = words[0] === 'env' ? words.findIndex((word, at) => at > 0 && !/^\w+=/.test(word)) : 0
  const prefix = `${newerOptionsVariable}=`
  const newer =
    words
      .slice(0, start)
      .find(word => word.startsWith(prefix))
      ?.slice(prefix.length) ?? ''
  return [...words.slice(start), ...splitWords(newer)]
}

function refuse(text: string): Result {
  return { exitCode: exitCodes.UNKNOWN, stdout: renderLine(sshService, 'UNKNOWN', text) }
}
