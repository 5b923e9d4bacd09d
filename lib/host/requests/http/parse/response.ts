/** Parses a response of HTTP/1 as it arrives. docs/dev/adr/0002-http-clients.md explains why no library does that. */
import type { HttpViolation } from './flaws.ts'
import { addHeaderLine, findFraming, type Head, readStatusLine, skipPreamble } from './head.ts'

/** The maximum number of headers, and the maximum bytes of their lines. Trailers and early hints count too. */
export interface HeadLimits {
  readonly lines: number
  readonly bytes: number
}

/** The callbacks that receive what the parser finds. Returning false stops the parser. */
export interface ResponseListener {
  onHead(head: Head): boolean
  /** Receives a piece of the body. The callback must not keep the buffer. */
  onBody(piece: Buffer): boolean
  onEnd(): void
  /** Receives a parse error. `isOtherProtocol` is true if the response does not begin with `HTTP/`. */
  onProblem(text: string, isOtherProtocol?: boolean): void
  /** Called if the response may be valid, but exceeds this limit. */
  onLimit(limit: keyof HeadLimits): void
}

type Stage = 'status' | 'headers' | 'body' | 'chunk size' | 'chunk' | 'chunk end' | 'trailers' | 'stopped'

const [lf, cr] = [0x0a, 0x0d]

export class ResponseParser {
  readonly #flaws: Set<HttpViolation>
  readonly #listener: ResponseListener
  readonly #limits: HeadLimits
  #stage: Stage = 'status'
  #head: Head = { status: 0, statusLine: '', headers: [] }
  /** The beginning of a line. */
  #line = ''
  /** Bytes that the body or the chunk still has. */
  #left = 0
  #headerLines = 0
  #headerBytes = 0
  /** Bytes since the last piece of the body. This limits everything else: empty lines, status lines, and extensions of chunks. */
  #bytesSinceBody = 0

  /** The parser adds the violations of the response to `flaws`. */
  constructor(listener: ResponseListener, limits: HeadLimits, flaws: Set<HttpViolation>) {
    this.#flaws = flaws
    this.#listener = listener
    this.#limits = limits
  }

  add(bytes: Buffer): void {
    for (let at = 0; at < bytes.length && this.#stage !== 'stopped'; )
      at =
        this.#stage === 'body' || this.#stage === 'chunk'
          ? this.#readBody(bytes, at)
          : this.#readLine(bytes, at)
  }

  /** Handles the end of the connection. It only completes a body without a length (RFC 9112, 8). */
  finish(): void {
    if (this.#stage === 'body' && this.#left === Infinity) this.#end()
    this.#stage = 'stopped'
  }

  /** Returns the index of the first byte that it has not read. */
  #readBody(bytes: Buffer, start: number): number {
    const end = Math.min(bytes.length, start + this.#left)
    this.#left -= end - start
    this.#bytesSinceBody = 0
    if (!this.#listener.onBody(bytes.subarray(start, end))) this.#stage = 'stopped'
    else if (this.#left === 0 && this.#stage === 'chunk') this.#stage = 'chunk end'
    else if (this.#left === 0) this.#end()
    return end
  }

  #readLine(bytes: Buffer, start: number): number {
    let end = start
    while (end < bytes.length && bytes[end] !== lf) end++
    const isWhole = end < bytes.length
    this.#bytesSinceBody += end - start + Number(isWhole)
    // Each line also has a line break, and there is a status line.
    if (this.#bytesSinceBody > this.#limits.bytes + 10 * this.#limits.lines) {
      this.#exceed('bytes')
      return end
    }
    const isBeginning = this.#stage === 'status' && this.#line.length < 20
    this.#line += bytes.toString('latin1', start, end)
    // The greeting of another protocol may never end its line.
    if (isBeginning && !'HTTP/'.startsWith(skipPreamble(this.#line).slice(0, 5).toUpperCase()))
      this.#refuse('the answer does not begin with HTTP/', true)
    else if (isWhole) this.#takeLine(this.#removeLineEnd())
    return end + 1
  }

  #removeLineEnd(): string {
    const line = this.#line
    this.#line = ''
    let [start, end] = [0, line.length]
    while (line.charCodeAt(end - 1) === cr) end--
    while (start < end && line.charCodeAt(start) === cr) start++
    if (start > 0 || end !== line.length - 1) this.#flaws.add('line-ends')
    return line.slice(start, end)
  }

  #takeLine(line: string): void {
    if (this.#stage === 'status') this.#takeStatusLine(line)
    else if (this.#stage === 'chunk size') this.#takeChunkSize(line)
    else if (this.#stage === 'chunk end' && line === '') this.#stage = 'chunk size'
    else if (this.#stage === 'chunk end') this.#refuse('a chunk of the body is longer than its size')
    else if (line !== '') this.#takeHeader(line)
    else if (this.#stage === 'headers') this.#beginBody()
    else this.#end()
  }

  #takeStatusLine(line: string): void {
    const rest = skipPreamble(line)
    if (rest === '' || rest !== line) this.#flaws.add('before-status')
    if (rest === '') return
    const head = readStatusLine(rest, this.#flaws)
    if (head === undefined) this.#refuse('the status line has an invalid HTTP version or status')
    else if (head.status === 101) this.#refuse('the answer does not belong to the request')
    else [this.#head, this.#stage] = [head, 'headers']
  }

  #takeHeader(line: string): void {
    const { lines, bytes } = this.#limits
    this.#headerBytes += line.length
    if (++this.#headerLines > lines) this.#exceed('lines')
    else if (this.#headerBytes > bytes + 2 * this.#headerLines) this.#exceed('bytes')
    else if (line.includes('\0')) this.#refuse('a header contains a NUL byte')
    else addHeaderLine(line, this.#stage === 'headers' ? this.#head.headers : [], this.#flaws)
  }

  #beginBody(): void {
    // After 100 Continue or 103 Early Hints, the final response follows.
    this.#stage = 'status'
    if (this.#head.status < 200) return
    const framing = findFraming(this.#head, this.#flaws)
    if (framing === undefined) this.#refuse('Content-Length is not a number of bytes')
    else if (!this.#listener.onHead(this.#head)) this.#stage = 'stopped'
    else if (framing === 0) this.#end()
    else if (framing === 'chunks') this.#stage = 'chunk size'
    else [this.#left, this.#stage] = [framing === 'close' ? Infinity : framing, 'body']
  }

  #takeChunkSize(line: string): void {
    const size = Number.parseInt(line, 16)
    if (!/^[\da-f]+(?:;|$)/i.test(line)) this.#flaws.add('chunk-size')
    if (!Number.isSafeInteger(size) || size < 0) this.#refuse('a chunk of the body has an invalid size')
    else [this.#left, this.#stage] = [size, size === 0 ? 'trailers' : 'chunk']
  }

  #end(): void {
    this.#stage = 'stopped'
    this.#listener.onEnd()
  }

  #exceed(limit: keyof HeadLimits): void {
    this.#stage = 'stopped'
    this.#listener.onLimit(limit)
  }

  #refuse(text: string, isOtherProtocol?: boolean): void {
    this.#stage = 'stopped'
    this.#listener.onProblem(text, isOtherProtocol)
  }
}
