/** Detects stalls of `lvs-checks serve` with a heartbeat timer. */

/** Milliseconds between two heartbeats of the stall detector. */
const beatMs: number = 1_000

/** A longer gap between two heartbeats is a stall. A busy process has shorter gaps. */
const minStallMs: number = 3_000

/** Detects that the process has not run for seconds: its virtual machine was paused, or it has waited for a disk. */
export class StallDetector {
  #lastBeat: number = 0
  /** When the last stall was noticed. */
  #lastStall: number = Number.NEGATIVE_INFINITY
  #watched: number = 0
  /** The heartbeat timer. It stops while nothing is watched, because waking the process costs time. */
  #timer: NodeJS.Timeout | undefined

  /** Returns the result of the work, and whether the process has stalled meanwhile. */
  async watch<T>(work: () => Promise<T>): Promise<readonly [T, boolean]> {
    if (this.#watched++ === 0) {
      this.#lastBeat = performance.now()
      // No unref(): Node would wake the process for such a timer even after clearInterval().
      this.#timer = setInterval(() => this.#beat(), beatMs)
    }
    // A stall that has just ended does not count for work that begins after it.
    const began: number = this.#beat()
    try {
      const result: T = await work()
      // Test for a stall again: after one, the timers of the checks may fire before the heartbeat.
      this.#beat()
      return [result, this.#lastStall > began]
    } finally {
      if (--this.#watched === 0) clearInterval(this.#timer)
    }
  }

  #beat(): number {
    const now: number = performance.now()
    if (now - this.#lastBeat > minStallMs) this.#lastStall = now
    this.#lastBeat = now
    return now
  }
}
