import { AbortableSignal, type Signal } from './signal.ts'

/** The one deadline of a check. Probes have no clock of their own: they measure with `elapsed` and stop with `signal`. */
export interface Deadline {
  readonly signal: Signal
  /** The time for the whole check, in seconds. */
  readonly seconds: number
  /**
   * True if the check is one of many in a run, and nobody has chosen its time limit.
   * It may then end a wait early if the result is clear.
   */
  readonly isHurried?: boolean
  /** Milliseconds since the check began, monotonic, with fractions. */
  elapsed(): number
  /** Milliseconds in which this host has not run the check, or the run that it is a part of. */
  readonly lost?: () => number
  /** Milliseconds since the epoch, for dates in certificates and headers. */
  today(): number
}

/**
 * Returns the value that `start` settles with, or that of `expire` if the deadline comes first.
 * `start` is not called after the deadline.
 */
export function raceDeadline<T>(
  { signal }: Deadline,
  expire: () => T,
  start: (settle: (value: T) => void) => void,
): Promise<T> {
  return new Promise(resolve => {
    if (signal.aborted) return resolve(expire())
    const settle = (value: T) => {
      signal.removeEventListener('abort', stop)
      resolve(value)
    }
    const stop = () => settle(expire())
    signal.addEventListener('abort', stop)
    start(settle)
  })
}

/**
 * Returns a shorter deadline for one request, which must not use up the time of all others.
 * It is not `isHurried`, so the request gets all of these seconds.
 */
export function withinSeconds(seconds: number, deadline: Deadline): Deadline {
  const [began, left] = [deadline.elapsed(), remaining(deadline) / 1000]
  return {
    ...deadline,
    isHurried: false,
    seconds: seconds <= left ? seconds : Math.ceil(left * 10) / 10,
    signal: AbortableSignal.within(seconds * 1000, deadline.signal),
    elapsed: () => deadline.elapsed() - began,
  }
}

/** Milliseconds that are left, at least 0. */
export function remaining(deadline: Deadline): number {
  return Math.max(0, deadline.seconds * 1000 - deadline.elapsed())
}
