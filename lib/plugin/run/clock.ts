import type { Deadline } from './deadline.ts'
import { readLostTime, watchLostTime } from './lost-time.ts'
import { starvedMs } from './overload.ts'
import { AbortableSignal, type Signal } from './signal.ts'

/** A running deadline. Its timer keeps the process alive until `stop` is called, or `using` ends it. */
export interface RunningDeadline extends Deadline, Disposable {
  /** Resolves `graceMs` after the deadline, so that the probes can first report the timeout themselves. */
  readonly overdue: Promise<void>
  stop(): void
}

/** Time for the probes to kill their children and return partial results. */
export const graceMs = 500

/**
 * The lost time at the start of a run, by the signal of its deadline. The checks of that run inherit it.
 * Lost time is the time in which an overloaded or paused host has not run this process: see lost-time.ts.
 */
const lostAtStart = new WeakMap<Signal, number>()

/**
 * Starts the deadline of one check. `seconds` is the time limit of the whole check.
 * `outer` ends the check early, for example at SIGTERM or when a front end shuts down.
 * `isHurried` means that nobody has chosen the limit, so the check gets back the time that an overloaded host takes from it.
 */
export function startDeadline(seconds: number, outer: Signal, isHurried = false): RunningDeadline {
  const began = process.hrtime()
  const signal = new AbortableSignal()
  const stopWatching = watchLostTime()
  const lostBefore: number = readLostTime()
  const origin: number = lostAtStart.get(outer) ?? lostBefore
  lostAtStart.set(signal, origin)
  const { promise, resolve } = Promise.withResolvers<void>()
  const timers: NodeJS.Timeout[] = []
  const elapsed = (): number => {
    const [s, ns] = process.hrtime(began)
    return s * 1e3 + ns / 1e6
  }
  const expire = (): void => {
    signal.abort()
    timers.push(setTimeout(resolve, graceMs))
  }
  // Runs when the time is over. `starvedMs` of lost time or more means that this host is overloaded.
  const decide = (): void => {
    const lost: number = readLostTime() - lostBefore
    const owed: number = seconds * 1000 + lost - elapsed()
    if (lost < starvedMs) expire()
    else if (isHurried && owed > 0) timers.push(setTimeout(decide, owed))
    // Node.js runs timers before I/O. Responses may have been waiting for seconds, so they are read first.
    else setImmediate(() => signal.aborted || expire())
  }
  const stop = (): void => {
    // Ends all programs and connections that still run.
    signal.abort()
    for (const timer of timers) clearTimeout(timer)
    outer.removeEventListener('abort', expire)
    stopWatching()
  }
  timers.push(setTimeout(decide, seconds * 1000))
  if (outer.aborted) expire()
  outer.addEventListener('abort', expire)
  return {
    signal,
    seconds,
    isHurried,
    elapsed,
    lost: () => readLostTime() - origin,
    today: () => Date.now(),
    overdue: promise,
    stop,
    [Symbol.dispose]: stop,
  }
}
