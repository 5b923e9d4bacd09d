/** Lets only so many run at once. The others wait in the order in which they came. */
export class Turns {
  running = 0
  readonly most: number
  readonly #queue = new Set<() => void>()

  constructor(most: number) {
    this.most = most
  }

  get waiting(): number {
    return this.#queue.size
  }

  /** Takes a turn if one is free. */
  take(): boolean {
    if (this.running === this.most) return false
    this.running++
    return true
  }

  /** Takes a turn as soon as one is free. Returns false if that takes longer than `ms`. */
  wait(ms?: number): Promise<boolean> {
    if (this.take()) return Promise.resolve(true)
    const { promise, resolve } = Promise.withResolvers<boolean>()
    const end = (hasTurn = true) => {
      this.#queue.delete(end)
      clearTimeout(timer)
      resolve(hasTurn)
    }
    const timer = ms === undefined ? undefined : setTimeout(end, ms, false)
    this.#queue.add(end)
    return promise
  }

  /** Does some work in its turn. */
  async run<T>(work: () => Promise<T>): Promise<T> {
    if (!this.take()) await this.wait()
    try {
      return await work()
    } finally {
      this.giveBack()
    }
  }

  giveBack(): void {
    const [next] = this.#queue
    if (next === undefined) this.running--
    else next()
  }
}
