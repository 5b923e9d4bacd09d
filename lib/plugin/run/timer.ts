import { readLostTime } from './lost-time.ts'

/** Milliseconds. A timer that fires later than this shows that the process was busy. */
const usualDelay = 50
/** The minimum extra milliseconds that a server gets, once the process is free again. */
const minExtension = 500
/** A wait that has lost fewer milliseconds than this does not get them back. */
const minLoss = 1_000

/** A timer that can be stopped. */
export interface Timer {
  stop(): void
}

/**
 * Starts the timeout for a server's response. Checks share a process, and one of them may compute for seconds.
 * Then a response waits unread, or a request is not sent yet. That is not the server's fault, so it gets more time, once.
 * It also gets back the time in which this host has not run the process. The timer does not keep the process alive.
 */
export function limitWaiting(ms: number, expire: () => void): Timer {
  const [began, lostBefore] = [process.uptime() * 1000, readLostTime()]
  let wasExtended = false
  const decide = (): void => {
    const lost: number = readLostTime() - lostBefore
    const delay: number = process.uptime() * 1000 - began - ms
    const extension: number = wasExtended || delay < usualDelay ? 0 : Math.min(ms, minExtension + delay)
    const more: number = Math.max(extension, lost < minLoss ? 0 : lost - delay)
    wasExtended = true
    if (more <= 0) expire()
    else timer = setTimeout(decide, more).unref()
  }
  let timer = setTimeout(decide, ms).unref()
  return { stop: () => clearTimeout(timer) }
}
