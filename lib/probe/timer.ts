/** Milliseconds. A timer that fires later than this shows that the process was busy. */
const usualDelay = 50
/** Milliseconds that a server gets at least, once the process is free again. */
const leastRest = 500

/** A timer that can be stopped. */
export interface Timer {
  stop(): void
}

/**
 * The time limit for a server. Checks share a process, and one of them may compute for seconds. Then an answer waits unread, or
 * a request is not sent yet. That is not the server's fault, so it gets more time, once. The timer does not keep the process alive.
 */
export function limitWaiting(ms: number, expire: () => void): Timer {
  const due = process.uptime() * 1000 + ms
  let timer = setTimeout(() => {
    const delay = process.uptime() * 1000 - due
    if (delay < usualDelay) expire()
    else timer = setTimeout(expire, Math.min(ms, leastRest + delay)).unref()
  }, ms).unref()
  return { stop: () => clearTimeout(timer) }
}
