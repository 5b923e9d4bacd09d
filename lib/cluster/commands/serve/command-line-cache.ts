/** A bounded cache of parsed command lines. A monitoring system repeats the same ones, and parsing one costs as much as a check. */
export class CommandLineCache<T> {
  readonly #kept = new Map<string, T>()

  get(line: string): T | undefined {
    return this.#kept.get(line)
  }

  keep(line: string, value: T): T {
    if (this.#kept.size === 30_000) this.#kept.clear()
    if (line.length < 2_000) this.#kept.set(line, value)
    return value
  }
}
