import type { Deadline } from '../probe/deadline.ts'

/** A running deadline. Its timer keeps the process alive until `stop` is called. */
export interface RunningDeadline extends Deadline {
  /** Resolves `graceMs` after the deadline: the probes can report it themselves before. */
  readonly overdue: Promise<void>
  stop(): void
}

/** Time for the probes to kill their children and return partial results. */
export const graceMs = 500

/**
 * Starts the deadline of one check.
 * @param seconds the time limit of the whole check
 * @param outer ends the check early (SIGTERM, a front end that shuts down)
 */
export function startDeadline(seconds: number, outer: AbortSignal): RunningDeadline {
  const began = process.hrtime()
  const controller = new AbortController()
  const { promise, resolve } = Promise.withResolvers<void>()
  const timers: NodeJS.Timeout[] = []
  const expire = () => {
    controller.abort()
    timers.push(setTimeout(resolve, graceMs))
  }
  timers.push(setTimeout(expire, seconds * 1000))
  if (outer.aborted) expire()
  outer.addEventListener('abort', expire)
  return {
    signal: controller.signal,
    seconds,
    elapsed: () => {
      const [s, ns] = process.hrtime(began)
      return s * 1e3 + ns / 1e6
    },
    today: () => Date.now(),
    overdue: promise,
    stop: () => {
      // Ends all programs and connections that still run. The default reason is an error, which is slow to make.
      controller.abort('stopped')
      for (const timer of timers) clearTimeout(timer)
      outer.removeEventListener('abort', expire)
    },
  }
}
