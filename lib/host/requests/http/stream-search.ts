import { noBytes } from './bounded-bytes.ts'

/** Finds texts in a stream of bytes without keeping it. */
export class StreamSearch {
  /** For each text, whether it was found. */
  readonly found: boolean[]
  readonly #needles: readonly Buffer[]
  readonly #overlap: number
  #tail = noBytes

  constructor(texts: readonly string[]) {
    this.#needles = texts.map(text => Buffer.from(text))
    this.#overlap = Math.max(0, ...this.#needles.map(({ length }) => length - 1))
    this.found = texts.map(text => text === '')
  }

  add(part: Buffer): void {
    if (!this.found.includes(false)) return
    const seam = Buffer.concat([this.#tail, part.subarray(0, this.#overlap)])
    for (const [at, needle] of this.#needles.entries())
      this.found[at] ||= seam.includes(needle) || part.includes(needle)
    // A copy, because the caller uses its buffer again.
    this.#tail =
      part.length > this.#overlap
        ? Buffer.from(part.subarray(part.length - this.#overlap))
        : seam.subarray(Math.max(0, seam.length - this.#overlap))
  }
}
