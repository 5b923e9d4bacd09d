import { type Deadline, raceDeadline, remaining } from '@lvs/plugin'

/** Waits, at most until the deadline. */
export async function pause(milliseconds: number, deadline: Deadline): Promise<void> {
  let timer: NodeJS.Timeout | undefined
  const wait = (done: () => void) => {
    timer = setTimeout(done, milliseconds)
  }
  await raceDeadline<void>(deadline, () => undefined, wait)
  clearTimeout(timer)
}

/** Yields to the event loop, so that this process reads what has arrived before it continues. */
export function handleEvents(): Promise<void> {
  return new Promise(resolve => setImmediate(resolve))
}

/**
 * Returns the value of the promise, or undefined if it takes longer than `milliseconds`.
 * The promise itself must end with the deadline.
 */
export function waitAtMost<T>(milliseconds: number, promise: Promise<T>): Promise<T | undefined> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(resolve, milliseconds, undefined)
    promise.then(resolve, reject).finally(() => clearTimeout(timer))
  })
}

/**
 * Waits for `work` until this process has been idle for `ms` milliseconds.
 * On a busy host that takes longer, but at most a third of the remaining time. Returns whether the work has ended.
 */
export async function waitUntilIdle(
  ms: number,
  work: Promise<unknown>,
  deadline?: Deadline,
): Promise<boolean> {
  const idle = () => performance.eventLoopUtilization().idle
  const enough = idle() + ms
  const spared = deadline === undefined ? 0 : (remaining(deadline) * 2) / 3
  for (;;) {
    const left = Math.min(enough - idle(), deadline === undefined ? ms : remaining(deadline) - spared)
    if (left < 1) return false
    if (
      await waitAtMost(
        left,
        work.then(() => true),
      )
    )
      return true
  }
}
