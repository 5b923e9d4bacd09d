import { runSudo } from '@lvs/host/probes'
import type { Signal } from '@lvs/plugin'
import { type Result, startDeadline } from '@lvs/plugin/runner'

/** The timeout for the run under sudo. It exceeds the longest -t, because the check enforces its own time limit. */
const seconds = 3_700

/** Starts this check again with sudo. Returns undefined if this user may not do that, or does not need to. */
export async function runAsRoot(
  check: string,
  words: readonly string[],
  signal: Signal,
): Promise<Result | undefined> {
  if (process.getuid?.() === 0 || !process.getBuiltinModule('node:sea').isSea()) return undefined
  using deadline = startDeadline(seconds, signal)
  const run = await runSudo(['-n', process.execPath, check, ...words], deadline, 'the agent')
  // `unsaved` can be ignored: the next run only queries sudo again.
  // After a failure, the check runs without root, and reports its gaps.
  if (!run.ok || run.value.stdout === '') return undefined
  const exitCode = ([0, 1, 2, 3] as const).find(each => each === run.value.exitCode)
  return exitCode === undefined ? undefined : { exitCode, stdout: run.value.stdout }
}
