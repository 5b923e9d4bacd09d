import { releaseBuffer } from '#probes/force-gc.ts'

export const noBytes: Buffer = Buffer.alloc(0)

/**
 * Keeps the first bytes of a stream in one buffer.
 * A list of its parts would need a hundred times more memory if each part is one byte.
 */
export class BoundedBytes {
  #buffer = noBytes
  readonly #limit: number
  /** The number of bytes added, including those that were not kept. */
  total = 0

  constructor(limit: number) {
    this.#limit = limit
  }

  add(part: Buffer): void {
    const at = this.total
    this.total += part.length
    if (at >= this.#limit) return
    // The kernel provides memory only when it is used, so a large buffer costs less than many growing ones.
    const size = this.total > 65_536 ? this.#limit : Math.min(this.#limit, 2 * this.total)
    if (this.total > this.#buffer.length && size > this.#buffer.length) {
      const larger = Buffer.allocUnsafe(size)
      this.#buffer.copy(larger, 0, 0, at)
      this.#buffer = larger
    }
    part.copy(this.#buffer, at)
  }

  /** Returns the bytes as text. It frees a large buffer at once, so it must be the last use of the bytes. */
  takeText(): string {
    const text = this.bytes.toString()
    if (this.total > 65_536) releaseBuffer(this.#buffer)
    this.#buffer = noBytes
    return text
  }

  get isCut(): boolean {
    return this.total > this.#limit
  }

  get bytes(): Buffer {
    return this.#buffer.subarray(0, this.total)
  }
}
