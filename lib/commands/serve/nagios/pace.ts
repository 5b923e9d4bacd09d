/** Jobs that come within this time start together, and answers leave together. That saves wake-ups and writes. */
export const gatherMs = 5
/** After so many starts, running checks read from their sockets. Otherwise a server would seem slow. */
const atOnce = 16

/** Starts jobs in small groups. */
export class Pace {
  readonly #waiting: (() => void)[] = []

  add(start: () => void): void {
    if (this.#waiting.push(start) === 1) setTimeout(this.#startSome, gatherMs)
  }

  readonly #startSome = (): void => {
    const some = this.#waiting.splice(0, atOnce)
    if (this.#waiting.length > 0) setImmediate(this.#startSome)
    for (const start of some) start()
  }
}
