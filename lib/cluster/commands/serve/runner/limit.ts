import type { Deadline, Signal } from '@lvs/plugin'

/** The part of a deadline that can be sent to another thread or process: its seconds, and the milliseconds that have passed. */
export type Limit = readonly [seconds: number, elapsed: number]

export function toLimit(deadline: Deadline): Limit {
  return [deadline.seconds, deadline.elapsed()]
}

export function toDeadline([seconds, elapsed]: Limit, signal: Signal): Deadline {
  const began = performance.now() - elapsed
  return { signal, seconds, elapsed: () => performance.now() - began, today: Date.now }
}
