/**
 * Measures the time in which this thread should have run, but did not: the host was overloaded, swapped, or was paused.
 * A server is not to blame for it. Waiting for a response is not lost time, and neither is computing.
 */

/** Milliseconds between two measurements. Most checks have ended before the first one. */
const intervalMs = 200
/** How long a measurement is reused, in milliseconds. Thousands of connections may need it at once. */
const sharedMs = 5

interface ThreadTimes {
  readonly time: number
  readonly cpu: number
  /** The time outside of the wait for events. */
  readonly active: number | undefined
}

let watchers = 0
let timer: NodeJS.Timeout | undefined
/** When the timer should fire next, in milliseconds since the start of the process. */
let due = 0
let hasTimerFired = false
let last: ThreadTimes | undefined
let lost = 0

/** Starts to measure the lost time, and returns the function that stops it. */
export function watchLostTime(): () => void {
  if (watchers++ === 0) {
    last = read()
    schedule()
  }
  let isWatching = true
  return () => {
    if (isWatching && --watchers === 0) {
      clearTimeout(timer)
      last = undefined
    }
    isWatching = false
  }
}

/** Returns the lost time so far, in milliseconds. Only the difference between two results has a meaning. */
export function readLostTime(): number {
  if (last === undefined || process.uptime() * 1000 - last.time < sharedMs) return lost
  const now: ThreadTimes = read()
  const late: number = now.time - Math.max(due, last.time)
  const busy: number = now.active === undefined || last.active === undefined ? 0 : now.active - last.active
  // `blocked` is the time in which the thread was late or busy. The part of it without CPU time is lost.
  // Nothing shows when a long standstill has begun, so all the time since the last measurement counts then.
  const blocked: number = late > intervalMs ? now.time - last.time : Math.max(late, busy)
  lost += Math.max(0, blocked - (now.cpu - last.cpu))
  last = now
  return lost
}

function schedule(): void {
  due = process.uptime() * 1000 + intervalMs
  timer = setTimeout(() => {
    hasTimerFired = true
    readLostTime()
    schedule()
  }, intervalMs).unref()
}

function read(): ThreadTimes {
  const { user, system } = process.threadCpuUsage()
  // The first use of `performance` loads a module, which a short check must not pay for.
  const active: number | undefined = hasTimerFired ? performance.eventLoopUtilization().active : undefined
  return { time: process.uptime() * 1000, cpu: (user + system) / 1000, active }
}
