/** A monitoring system repeats the same command lines, and reading one costs as much as a check. This keeps what was read. */
export class Recent<T> {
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
