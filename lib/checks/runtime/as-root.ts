import { runSudo } from '@lvs/host/probes'
import type { Signal } from '@lvs/plugin'
import { type Result, startDeadline } from '@lvs/plugin/runner'

/** The timeout for the run under sudo. It exceeds the longest -t, because the check enforces its own time limit. */
const sudoSeconds = 3_700

/**
 * Starts this check again with sudo, with the arguments `words`. Returns undefined if the caller must run the check itself:
 * this user is root or may not use sudo, or the check runs from its source instead of the single executable (node:sea).
 */
export async function runAsRoot(
  check: string,
  words: readonly string[],
  signal: Signal,
): Promise<Result | undefined> {
  if (process.getuid?.() === 0 || !process.getBuiltinModule('node:sea').isSea()) return undefined
  using deadline = startDeadline(sudoSeconds, signal)
  const run = await runSudo(['-n', process.execPath, check, ...words], deadline, 'the agent')
  // `run.value.unsaved`, a failure to save the answer of sudo, can be ignored: the next run only queries sudo again.
  // If sudo fails, the check runs without root, and reports the sources that it cannot read.
  if (!run.ok || run.value.stdout === '') return undefined
  const exitCode = ([0, 1, 2, 3] as const).find(each => each === run.value.exitCode)
  return exitCode === undefined ? undefined : { exitCode, stdout: run.value.stdout }
}
