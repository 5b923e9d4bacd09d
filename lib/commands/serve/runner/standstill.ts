/** Milliseconds between two signs of life. */
const beatMs = 1_000
/** A busy process has shorter pauses. */
const leastMs = 3_000

/** Notices when the process has not run for seconds: its virtual machine was paused, or it has waited for a disk. */
export class Standstill {
  #lastBeat = performance.now()
  #lastEnd = Number.NEGATIVE_INFINITY

  constructor() {
    setInterval(() => this.#beat(), beatMs).unref()
  }

  /** @param time of performance.now() */
  hasHappenedSince(time: number): boolean {
    // After a standstill, the timers of the checks may fire before ours.
    this.#beat()
    return this.#lastEnd > time
  }

  /** A standstill that has just ended does not count for work that begins now. */
  now(): number {
    this.#beat()
    return this.#lastBeat
  }

  #beat(): void {
    const now = performance.now()
    if (now - this.#lastBeat > leastMs) this.#lastEnd = now
    this.#lastBeat = now
  }
}
