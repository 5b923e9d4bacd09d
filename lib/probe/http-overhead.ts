import { countGarbage, release } from './garbage.ts'

/** Limits for the headers: their number, and the bytes of their names and values. */
export interface HeadLimits {
  readonly lines: number
  readonly bytes: number
}

/** Status lines, empty lines and the sizes of chunks. */
const otherLines = 20
const sliceBytes = 2_048
/** The objects for one line, or one piece of the body. */
const pieceBytes = 500
const lineFeed = 0x0a

/**
 * Limits what a server sends around the body: headers, trailers, early hints. undici counts only their names and values, but it
 * keeps 200 bytes for each line, and all blanks between them.
 */
export class Overhead {
  #bytes = 0
  #lines = 0
  #part: Buffer = Buffer.alloc(0)
  /** Where the last slice ends in the part. */
  #given = 0
  /** Up to here, the part is body or has been counted. */
  #counted = 0
  readonly limits: HeadLimits
  readonly tooLong: string
  readonly tooMany: string

  constructor(limits: HeadLimits = { lines: 400, bytes: 65_536 }) {
    this.limits = limits
    this.tooLong = `the headers are longer than ${limits.bytes} bytes`
    this.tooMany = `the answer has more than ${limits.lines} headers`
  }

  /**
   * The next bytes for the parser: so few that it cannot get far beyond the limits.
   * @param read takes the next part from the socket
   */
  takeSlice(read: () => Buffer | null): Buffer | null {
    if (this.#given === this.#part.length) {
      const part = read()
      if (part === null) return null
      // The parser keeps no part that ends in the body.
      if (this.#bytes === 0) release(this.#part)
      this.#part = part
      this.#given = 0
    }
    this.#counted = this.#given
    this.#given = Math.min(this.#part.length, this.#given + sliceBytes)
    countGarbage(sliceBytes)
    return this.#part.subarray(this.#counted, this.#given)
  }

  /** The connection is closed. */
  end(): void {
    release(this.#part)
    this.#given = 0
    this.#part = Buffer.alloc(0)
  }

  /** The parser has found this piece of the body in the slice. */
  skip({ byteOffset, length }: Buffer): void {
    this.#counted = byteOffset + length - this.#part.byteOffset
    countGarbage(pieceBytes)
    this.#bytes = 0
    this.#lines = 0
  }

  /** Counts the rest of the slice. Returns a sentence if the server has sent too much. */
  findExcess(): string | undefined {
    for (; this.#counted < this.#given; this.#counted++) {
      this.#bytes++
      if (this.#part[this.#counted] !== lineFeed) continue
      this.#lines++
      countGarbage(pieceBytes)
    }
    const { lines, bytes } = this.limits
    if (this.#lines > lines + otherLines) return this.tooMany
    // Each line also has a colon, blanks and a line break.
    return this.#bytes > bytes + 10 * lines ? this.tooLong : undefined
  }
}
