import { createHash } from 'node:crypto'
import { BoundedBytes } from './bounded-bytes.ts'

const headLimit = 65_536

/** Reads an HTTP answer as keepalived does, without keeping its body. */
export class PageDigest {
  /** The status line and the headers, as soon as they are complete. */
  head: string | undefined
  readonly #start = new BoundedBytes(headLimit)
  readonly #hash = createHash('md5')
  #left = Number.POSITIVE_INFINITY

  add(part: Buffer): void {
    const body = (this.head === undefined ? this.#readHead(part) : part)?.subarray(0, this.#left)
    if (body === undefined) return
    this.#hash.update(body)
    this.#left -= body.length
  }

  /** The MD5 of the body, up to the length that the server announces. */
  finish(): string {
    return this.#hash.copy().digest('hex')
  }

  /** Returns the bytes after the headers. */
  #readHead(part: Buffer): Buffer | undefined {
    const before = this.#start.total
    this.#start.add(part)
    const from = Math.max(0, before - 2)
    const end = /\n\r?\n/.exec(this.#start.bytes.toString('latin1', from))
    if (end === null) return undefined
    this.head = this.#start.bytes.toString('latin1', 0, from + end.index + end[0].length)
    this.#left = Number(/^content-length:\s*(\d+)/im.exec(this.head)?.[1] ?? this.#left)
    return part.subarray(this.head.length - before)
  }
}
