/** Jobs that come within this time start together, and so do answers: then they find their code in the cache of the processor. */
export const gatherMs = 5
/** After so many starts, the others get their answers. Otherwise their wait would count as the time of a server. */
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
