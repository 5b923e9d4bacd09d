/**
 * A semaphore that limits how many tasks run at once.
 * The others wait in the order in which they came, but the urgent ones first.
 */
export class Semaphore {
  running = 0
  readonly most: number
  readonly #urgent = new Set<() => void>()
  readonly #others = new Set<() => void>()

  constructor(max: number) {
    this.most = max
  }

  get waiting(): number {
    return this.#urgent.size + this.#others.size
  }

  /** Takes a slot if one is free. */
  take(): boolean {
    if (this.running === this.most) return false
    this.running++
    return true
  }

  /** Takes a slot as soon as one is free. Returns false if that takes longer than `ms`. */
  wait(ms?: number, isUrgent: boolean = false): Promise<boolean> {
    if (this.take()) return Promise.resolve(true)
    const { promise, resolve } = Promise.withResolvers<boolean>()
    const queue: Set<() => void> = isUrgent ? this.#urgent : this.#others
    const end = (hasTurn = true) => {
      queue.delete(end)
      clearTimeout(timer)
      resolve(hasTurn)
    }
    const timer = ms === undefined ? undefined : setTimeout(end, ms, false)
    queue.add(end)
    return promise
  }

  /** Runs `work` as soon as a slot is free. */
  async run<T>(work: () => Promise<T>): Promise<T> {
    if (!this.take()) await this.wait()
    try {
      return await work()
    } finally {
      this.giveBack()
    }
  }

  giveBack(): void {
    const [next] = this.#urgent.size > 0 ? this.#urgent : this.#others
    if (next === undefined) this.running--
    else next()
  }
}
