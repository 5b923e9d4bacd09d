import { createHash } from 'node:crypto'
import { BoundedBytes } from './bounded-bytes.ts'

/** The size of keepalived's buffer, which must hold the status line and all headers. */
export const maxHeadBytes = 4_095

/** Reads an HTTP response as keepalived does, and computes the MD5 digest of its body without keeping the body. */
export class PageDigest {
  /** The status line and the headers, as soon as they are complete. */
  head: string | undefined
  readonly #start = new BoundedBytes(maxHeadBytes)
  readonly #hash = createHash('md5')
  #left = Infinity

  /** The first bytes of the response, also if its headers never end. */
  get start(): string {
    return this.#start.bytes.toString('latin1')
  }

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
    const end = this.#start.bytes.indexOf('\r\n\r\n')
    if (end < 0) return undefined
    this.head = this.start.slice(0, end + 4)
    // keepalived knows only this spelling, and finds it anywhere: extract_content_length() of html.c.
    this.#left = Number(/Content-Length:\s*(\d+)[\r\n]/.exec(this.head)?.[1] ?? this.#left)
    return part.subarray(this.head.length - before)
  }
}
