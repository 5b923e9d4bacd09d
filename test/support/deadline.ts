import { startDeadline } from '../../lib/plugin/run/clock.ts'
import type { Deadline } from '../../lib/plugin/run/deadline.ts'

/** Runs a probe with a new deadline, and stops the deadline afterwards. */
export async function within<T>(seconds: number, probe: (deadline: Deadline) => Promise<T>): Promise<T> {
  const deadline = startDeadline(seconds, new AbortController().signal)
  try {
    return await probe(deadline)
  } finally {
    deadline.stop()
  }
}

/** A deadline that never comes. Its clock shows what `elapsed` returns, so a test decides how long things take. */
export function makeManualDeadline(elapsed: () => number = () => 0, seconds = 10): Deadline {
  return { signal: new AbortController().signal, seconds, elapsed, today: () => 0 }
}
