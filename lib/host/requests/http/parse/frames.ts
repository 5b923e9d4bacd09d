const headerBytes = 9
const types = { data: 0, headers: 1, reset: 3, settings: 4 } as const
const endStream = 0x01

/**
 * Follows the frames of an HTTP/2 server (RFC 9113, 4.1), but reads only their headers.
 * The client of undici does not show whether a server speaks HTTP/2 at all.
 * It also takes a cancelled stream for a complete response.
 */
export class FrameWatcher {
  /** True if the first frame has the settings, with which a server of HTTP/2 begins. undefined until it has arrived. */
  isHttp2: boolean | undefined
  /** The server has marked the end of its response. */
  hasEnded = false
  /** The server has reset the stream. */
  hasReset = false
  /** The bytes of all frames that have no data. */
  overhead = 0
  readonly #header = Buffer.alloc(headerBytes)
  #filled = 0
  /** Bytes that the current frame still has. */
  #left = 0
  #isLast = false

  add(bytes: Buffer): void {
    for (let at = 0; at < bytes.length; ) {
      if (this.#left === 0) this.#addToHeader(bytes[at++] ?? 0)
      const skipped = Math.min(this.#left, bytes.length - at)
      this.#left -= skipped
      at += skipped
      this.hasEnded ||= this.#isLast && this.#left === 0
    }
  }

  #addToHeader(byte: number): void {
    this.#header[this.#filled++] = byte
    if (this.#filled < headerBytes) return
    this.#filled = 0
    this.#left = this.#header.readUIntBE(0, 3)
    const [type, flags] = [this.#header.readUInt8(3), this.#header.readUInt8(4)]
    this.isHttp2 ??= type === types.settings && this.#header.readUInt32BE(5) === 0
    this.hasReset ||= type === types.reset
    this.#isLast = (type === types.data || type === types.headers) && (flags & endStream) !== 0
    if (type !== types.data || this.#left === 0) this.overhead += headerBytes + this.#left
  }
}
