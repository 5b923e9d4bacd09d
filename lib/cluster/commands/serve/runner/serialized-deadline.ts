import type { Deadline, Signal } from '@lvs/plugin'

/** The part of a deadline that can be sent to another thread or process: its seconds, and the milliseconds that have passed. */
export type SerializedDeadline = readonly [seconds: number, elapsed: number]

export function serializeDeadline(deadline: Deadline): SerializedDeadline {
  return [deadline.seconds, deadline.elapsed()]
}

export function toDeadline([seconds, elapsed]: SerializedDeadline, signal: Signal): Deadline {
  const began = performance.now() - elapsed
  return { signal, seconds, elapsed: () => performance.now() - began, today: Date.now }
}
