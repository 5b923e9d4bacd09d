/** The one deadline of a check. Probes have no clock of their own: they measure with `elapsed` and stop with `signal`. */
export interface Deadline {
  readonly signal: AbortSignal
  /** The time for the whole check, in seconds. */
  readonly seconds: number
  /** Milliseconds since the check began, monotonic, with fractions. */
  elapsed(): number
  /** Milliseconds since the epoch, for dates in certificates and headers. */
  today(): number
}

/**
 * The value that `start` settles with, or that of `expire` if the deadline comes first. Nothing is started after it.
 */
export async function raceDeadline<T>(
  deadline: Deadline,
  expire: () => T,
  start: (settle: (value: T) => void) => void,
): Promise<T> {
  if (deadline.signal.aborted) return expire()
  const { promise, resolve } = Promise.withResolvers<T>()
  const stop = () => resolve(expire())
  deadline.signal.addEventListener('abort', stop)
  start(resolve)
  return promise.finally(() => deadline.signal.removeEventListener('abort', stop))
}

/** A deadline for one question, which must not use up the time of all others. */
export function withinSeconds(seconds: number, deadline: Deadline): Deadline {
  const controller = new AbortController()
  setTimeout(() => controller.abort(), seconds * 1000).unref()
  const [began, left] = [deadline.elapsed(), remaining(deadline) / 1000]
  return {
    ...deadline,
    seconds: seconds <= left ? seconds : Math.ceil(left * 10) / 10,
    signal: AbortSignal.any([deadline.signal, controller.signal]),
    elapsed: () => deadline.elapsed() - began,
  }
}

/** Milliseconds that are left, at least 0. */
export function remaining(deadline: Deadline): number {
  return Math.max(0, deadline.seconds * 1000 - deadline.elapsed())
}
