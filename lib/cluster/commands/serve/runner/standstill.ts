/** Milliseconds between two signs of life. */
const beatMs: number = 1_000
/** A busy process has shorter pauses. */
const leastMs: number = 3_000

/** Notices when the process has not run for seconds: its virtual machine was paused, or it has waited for a disk. */
export class Standstill {
  #lastBeat: number = 0
  #lastEnd: number = Number.NEGATIVE_INFINITY
  #watched: number = 0
  /** It stops while nothing is watched, because it costs time to wake the process. */
  #timer: NodeJS.Timeout | undefined

  /** Returns the result of the work, and whether the process has stood still meanwhile. */
  async watch<T>(work: () => Promise<T>): Promise<readonly [T, boolean]> {
    if (this.#timer === undefined) this.#start()
    // A standstill that has just ended does not count for work that begins now.
    const began: number = this.#beat()
    this.#watched++
    try {
      const result: T = await work()
      // After a standstill, the timers of the checks may fire before ours.
      this.#beat()
      return [result, this.#lastEnd > began]
    } finally {
      this.#watched--
    }
  }

  #start(): void {
    this.#lastBeat = performance.now()
    this.#timer = setInterval(() => {
      this.#beat()
      if (this.#watched > 0) return
      clearInterval(this.#timer)
      this.#timer = undefined
    }, beatMs).unref()
  }

  #beat(): number {
    const now: number = performance.now()
    if (now - this.#lastBeat > leastMs) this.#lastEnd = now
    this.#lastBeat = now
    return now
  }
}
