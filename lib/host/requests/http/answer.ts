import { formatSize } from '@lvs/plugin/text'
import type { Hint } from '#findings/action.ts'
import { countGarbage } from '#probes/force-gc.ts'
import { type Failure, type FailureKind, overLimit } from '#probes/outcome.ts'
import { BoundedBytes, noBytes } from './bounded-bytes.ts'
import { isAscii } from './charset.ts'
import type { HttpViolation } from './parse/flaws.ts'
import type { Head, Header } from './parse/head.ts'
import type { HeadLimits } from './parse/response.ts'
import type { HttpRequest } from './request.ts'
import { StreamSearch } from './stream-search.ts'

const usualLimits = { lines: 400, bytes: 65_536 }
const beginningBytes = 4_096
/** The estimated garbage, in bytes, of the objects that are created for one piece of the body. */
const pieceBytes = 400
/** The content codings of IANA. Clients ignore others, such as `none` or `UTF-8`. */
const compressions = /\b(?:aes128gcm|br|compress|dcb|dcz|deflate|exi|gzip|zstd)\b/i

/** Collects one HTTP response within the limits of its request. HTTP/1 and HTTP/2 both use it. */
export class HttpResponseCollector {
  /** 0 until the headers are complete. */
  status = 0
  statusLine = ''
  headers: readonly Header[] = []
  /** The Content-Encoding, if the body is compressed. */
  encoding: string | undefined
  readonly flaws = new Set<HttpViolation>()
  /** All bytes received. `bodyBytes` counts only those of the body. */
  bytes = 0
  bodyBytes = 0
  isCut = false
  /** The server has begun the connection as HTTP/2 requires. */
  isHttp2 = false
  /** True if the response has ended, or if the rest of it is not needed. */
  isComplete = false
  problem: Pick<Failure, 'kind' | 'text' | 'hint'> | undefined
  readonly headLimits: HeadLimits
  readonly #asked: HttpRequest
  #limit = 0
  #body: BoundedBytes | undefined
  #finder: StreamSearch | undefined

  constructor(asked: HttpRequest) {
    this.#asked = asked
    this.headLimits = asked.maxHead ?? usualLimits
  }

  get body(): Buffer {
    return this.#body?.bytes ?? noBytes
  }

  get found(): string[] | undefined {
    return this.#finder && this.#asked.sought?.filter((_, at) => this.#finder?.found[at])
  }

  /** Says how much of the response has arrived, for an error message. */
  get progress(): string {
    if (this.status > 0) return `after ${this.bodyBytes} bytes of the body`
    return this.bytes > 0 ? 'before the end of the headers' : 'without an answer'
  }

  /** Stores the status and the headers. Returns false if the body is not needed. */
  takeHead({ status, statusLine, headers }: Head): boolean {
    Object.assign(this, { status, statusLine, headers })
    const encodings = headers.filter(([name]) => name === 'content-encoding').map(([, value]) => value)
    const encoding = encodings.length === 0 ? 'identity' : encodings.join()
    if (compressions.test(encoding)) this.encoding = encoding
    else if (encoding.toLowerCase() !== 'identity') this.flaws.add('content-encoding')
    // `sought` are texts to search for. A searched body is streamed up to `maxBody`, any other is kept up to `maxKept`.
    const { method, readBody, sought, maxBody, maxKept = maxBody } = this.#asked
    if (sought !== undefined && this.encoding === undefined) this.#finder = new StreamSearch(sought)
    this.#limit = this.#finder === undefined ? maxKept : maxBody
    // The finder only knows UTF-8. The search in another charset needs the whole page.
    this.#body = new BoundedBytes(this.#finder && sought?.every(isAscii) ? beginningBytes : maxKept)
    this.isComplete = !readBody || method === 'HEAD'
    return !this.isComplete
  }

  /** Adds a piece of the body. Returns false if the body has exceeded its limit. */
  addBody(piece: Buffer): boolean {
    countGarbage(pieceBytes)
    const capacity = this.#limit - this.bodyBytes
    const allowed = piece.length > capacity ? piece.subarray(0, capacity) : piece
    this.#body?.add(allowed)
    this.#finder?.add(allowed)
    this.bodyBytes += piece.length
    this.isCut = this.isComplete = piece.length > capacity
    return !this.isCut
  }

  refuse(text: string, hint?: Hint, kind: FailureKind = 'malformed'): void {
    this.problem ??= { kind, text, hint }
  }

  /** Stops reading, because the headers exceed this limit. */
  exceed(limit: keyof HeadLimits, max: number = this.headLimits[limit]): void {
    this.problem ??= overLimit('the headers exceed', limit === 'lines' ? `${max} lines` : formatSize(max))
  }
}

/** A client for one version of HTTP on an open connection. It sends the request, and fills an `HttpResponseCollector`. */
export interface HttpProtocolClient {
  /** Gets each part that the server sends. */
  add(part: Buffer): void
  /** Called when the connection has ended. Resolves when all received data has been added to the response. */
  finish(): Promise<void> | void
  close?(): void
}
