import { formatSize } from '@lvs/plugin/text'
import { findOutputLimit } from '#data/limits.ts'
import { redactToolMessage } from '#secrets/redact.ts'
import { type Failure, failure, type Outcome, success } from './outcome.ts'
import type { CommandResult } from './programs/command.ts'

/** The complete output of a program that has succeeded. */
export function readOutput(command: string, result: CommandResult): Outcome<string> {
  if (result.exitCode !== 0) return explainExit(command, result)
  if (!result.cut) return success(result.stdout)
  const limit = formatSize(findOutputLimit(command))
  return failure('malformed', `the output of ${command} is longer than the limit of ${limit}`)
}

/**
 * Returns the failure for a program that has failed, such as
 * `nft -j list ruleset ended with exit code 1: 'Could not process rule'`.
 */
export function explainExit(command: string, { exitCode, signal, stdout, stderr }: CommandResult): Failure {
  const message = stderr.trim() || stdout.trim()
  const end = `${command} ended with ${signal ?? `exit code ${exitCode}`}`
  return failure('malformed', message === '' ? end : `${end}: ${redactToolMessage(message)}`)
}
