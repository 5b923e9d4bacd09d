import type { Deadline } from '@lvs/plugin'
import { advisePermissions } from '#files/grant-access.ts'
import { type Hint, inspect, orElse } from '#findings/action.ts'
import { failure, type Outcome, success } from '#probes/outcome.ts'
import { runPrivileged } from '#probes/privileged.ts'
import type { Probes } from '#probes/probes.ts'
import { readOutput } from '#probes/program-output.ts'
import type { CommandResult } from '#probes/programs/command.ts'

export type FirewallProbes = Pick<
  Probes,
  'command' | 'findProgram' | 'readFile' | 'thisHost' | 'noteGap' | 'helper'
>

/**
 * Caches the parsed output of each command.
 * The checks of an agent share that output, and with 50,000 rules a second copy of its values needs 40 MB.
 */
const parsed = new WeakMap<CommandResult, Map<string, unknown>>()

/** Runs a program that prints firewall rules. `parse` returns undefined if the output has an unknown format. */
export async function runFirewallProgram<T>(
  words: readonly string[],
  parse: (stdout: string, stderr: string) => T | undefined,
  probes: FirewallProbes,
  deadline: Deadline,
): Promise<Outcome<T>> {
  const [program = '', ...argv] = words
  const command = words.join(' ')
  const answer = await runPrivileged(program, argv, probes, deadline)
  // The hint in `answer` allows only this one program in sudoers, so the general one comes first.
  // With `confined` (NoNewPrivileges), the hint of the failure stays as it is.
  if (!answer.ok && answer.kind === 'denied' && answer.cause !== 'confined')
    return { ...answer, hint: [...advisePermissions(), ...(answer.hint ?? []).map(orElse)] }
  if (!answer.ok) return answer
  const output = readOutput(command, answer.value)
  if (!output.ok) return output
  const read = parsed
    .getOrInsertComputed(answer.value, () => new Map())
    .getOrInsertComputed(command, () => parse(output.value, answer.value.stderr)) as T | undefined
  if (read !== undefined) return success(read)
  return failure(
    'malformed',
    `the output of ${command} is cut or has an unknown format`,
    inspectOutput(command),
  )
}

export function inspectOutput(command: string): Hint {
  return [inspect('Run as root', command)]
}
