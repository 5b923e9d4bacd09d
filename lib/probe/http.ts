import type { Socket } from 'node:net'
import Client from 'undici/lib/dispatcher/client.js'
import { formatEndpoint } from '../core/endpoint.ts'
import { BoundedBytes } from './bounded-bytes.ts'
import { connect, type Target } from './connection.ts'
import type { ConnectionFacts } from './connection-facts.ts'
import { type Deadline, raceDeadline, remaining } from './deadline.ts'
import { Finder } from './finder.ts'
import { type Head, statusLineOf, tapHead } from './http-head.ts'
import { type HeadLimits, Overhead } from './http-overhead.ts'
import { type Failure, failure, type Outcome, success } from './outcome.ts'
import { explainSocketError, noAnswer } from './socket-error.ts'
import { codeOf } from './system-error.ts'

/** One HTTP/1.1 request on a connection of its own. */
export interface HttpRequest {
  readonly target: Target
  readonly method: string
  /** Path and query, percent-encoded, beginning with `/`. */
  readonly path: string
  readonly headers: readonly (readonly [name: string, value: string])[]
  readonly body?: string
  /** False: the connection is closed after the headers. */
  readonly readBody: boolean
  /** The limit for the body, as it comes and when it is decoded. */
  readonly maxBody: number
  /** A lower limit for a body that has to be in memory as a whole. */
  readonly maxKept?: number
  readonly maxHead?: HeadLimits
  /** Only the beginning of the body is needed, and whether it contains these texts. */
  readonly sought?: readonly string[]
}

/**
 * An answer. Times in ms, from the start of the connection: resolving the name, loading TLS and compiling the parser
 * are not the server's time.
 */
export interface HttpReply {
  readonly connection: ConnectionFacts
  /** `HTTP/1.1 200 OK` */
  readonly statusLine: string
  readonly status: number
  /** In the order they came, with names in lower case. */
  readonly headers: readonly (readonly [name: string, value: string])[]
  readonly firstByteMs: number
  readonly totalMs: number
  /** Bytes of the body before it was decoded. */
  readonly bodyBytes: number
  /** True if the body is longer than `maxBody`. */
  readonly bodyCut: boolean
  /** The decoded body; only its beginning if `found` is set. */
  readonly body: Buffer
  /** The texts of `sought` that the body contains. */
  readonly found?: readonly string[]
  /** Why the body could not be decoded. */
  readonly decodeProblem?: string
}

const beginningBytes = 4_096
const finished = new Error('the request has ended')

/** Sends one request and reads the answer, up to `maxBody` bytes of it. It does not follow redirects. */
export async function request(asked: HttpRequest, deadline: Deadline): Promise<Outcome<HttpReply>> {
  const opened = await connect(asked.target, deadline)
  if (!opened.ok) return opened
  const { socket, facts } = opened.value
  const answer = await exchange(asked, socket, facts, deadline)
  if (!answer.ok) return answer
  const { body, ...reply } = answer.value
  const encoding = reply.headers.find(([name]) => name === 'content-encoding')?.[1]
  if (encoding === undefined || body.length === 0) return success({ connection: facts, ...reply, body })
  const { decode } = await import('./decode.ts')
  const decoded = await decode(body, encoding, asked.maxKept ?? asked.maxBody, reply.bodyCut)
  return success({ connection: facts, ...reply, ...decoded })
}

type Answer = Omit<HttpReply, 'connection' | 'decodeProblem'>

/** Sends the request over a socket that is open already: this way we know its times and its certificate. */
async function exchange(
  asked: HttpRequest,
  socket: Socket,
  facts: ConnectionFacts,
  deadline: Deadline,
): Promise<Outcome<Answer>> {
  const setUpMs = facts.connectMs + (facts.tlsMs ?? 0)
  let isDone = false
  let sentAt = deadline.elapsed()
  const clock = () => setUpMs + deadline.elapsed() - sentAt
  const overhead = new Overhead(asked.maxHead)
  const head = tapHead(socket, overhead, clock, () => isDone || remaining(deadline) === 0)
  const client = new Client(
    `http://${formatEndpoint(asked.target.host.replace(/%.*/, ''), asked.target.port)}`,
    {
      // In the next microtask: the client has not finished its own bookkeeping when it asks.
      connect: (_, done) => queueMicrotask(() => done(null, socket)),
      pipelining: 1,
      headersTimeout: 0,
      bodyTimeout: 0,
      maxHeaderSize: overhead.limits.bytes,
      allowH2: false,
      strictContentLength: false,
    },
  )
  const options = {
    method: asked.method as 'GET',
    path: asked.path,
    headers: asked.headers.flat(),
    body: asked.body ?? null,
    reset: true,
  }
  const collector = new Collector(asked, head)
  const expire = () =>
    collector.begun ? explainSlowBody(collector.bytes, facts, deadline) : noAnswer(deadline, facts)
  const outcome = await raceDeadline<Outcome<Answer>>(deadline, expire, settle => {
    const finish = (answer: Answer | undefined) => {
      if (answer === undefined) return
      isDone = true
      settle(success(answer))
    }
    try {
      client.dispatch(options, {
        onRequestStart: () => {
          sentAt = deadline.elapsed()
        },
        onResponseStart: (controller, status, headers, reason) => {
          // undici would keep two buffers for each header until the body ends.
          controller.rawHeaders = null
          if (Object.values(headers).flat().length > overhead.limits.lines)
            settle(failure('malformed', overhead.tooMany, undefined, facts))
          else finish(collector.begin(status, headers, reason ?? ''))
        },
        onResponseData: (_, part) => finish(collector.add(part)),
        onResponseEnd: () => {
          finish(collector.end(false))
          // undici would close it with an error, whose stack trace costs a tenth of a check.
          socket.destroy()
        },
        onResponseError: (_, error) => settle(explainHttpError(error, collector, facts, deadline)),
      })
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error)
      settle(failure('denied', `the request cannot be sent: ${reason}`))
    }
  })
  client.destroy(finished, () => undefined)
  socket.on('error', () => undefined)
  socket.destroy()
  overhead.end()
  return outcome
}

/** Collects the parts of an answer. Each method returns the answer as soon as enough of it was read. */
class Collector {
  bytes = 0
  #limit = 0
  #body = new BoundedBytes(0)
  #finder: Finder | undefined
  #start: Pick<Answer, 'status' | 'statusLine' | 'headers' | 'firstByteMs'> | undefined
  #asked: HttpRequest
  readonly head: Head

  constructor(asked: HttpRequest, head: Head) {
    this.#asked = asked
    this.head = head
  }

  get begun(): boolean {
    return this.#start !== undefined
  }

  /** A server that expects TLS may refuse a plain request with a TLS alert. */
  get isTlsAlert(): boolean {
    return this.head.bytes[0] === 0x15
  }

  /** How far the answer has come. */
  get progress(): string {
    if (this.begun) return `after ${this.bytes} bytes of the body`
    return this.head.bytes.length > 0 ? 'before the end of the headers' : 'without an answer'
  }

  begin(
    status: number,
    headers: Readonly<Record<string, string | string[] | undefined>>,
    reason: string,
  ): Answer | undefined {
    if (status < 200) return undefined
    const statusLine = statusLineOf(this.head, status, reason)
    this.#start = { status, statusLine, headers: flatten(headers), firstByteMs: this.head.firstMs }
    const { sought, maxBody, maxKept = maxBody } = this.#asked
    if (sought !== undefined && headers['content-encoding'] === undefined) this.#finder = new Finder(sought)
    this.#limit = this.#finder === undefined ? maxKept : maxBody
    this.#body = new BoundedBytes(this.#finder === undefined ? maxKept : beginningBytes)
    return this.#asked.readBody ? undefined : this.end(false)
  }

  add(part: Buffer): Answer | undefined {
    this.head.overhead.skip(part)
    const room = this.#limit - this.bytes
    if (room < 0) return undefined
    const allowed = part.length > room ? part.subarray(0, room) : part
    this.#body.add(allowed)
    this.#finder?.add(allowed)
    this.bytes += part.length
    return part.length > room ? this.end(true) : undefined
  }

  end(bodyCut: boolean): Answer | undefined {
    if (this.#start === undefined) return undefined
    const body = this.#body.bytes
    const found = this.#finder && this.#asked.sought?.filter((_, at) => this.#finder?.found[at])
    return { ...this.#start, totalMs: this.head.lastMs, bodyBytes: this.bytes, bodyCut, body, found }
  }
}

function flatten(
  headers: Readonly<Record<string, string | string[] | undefined>>,
): (readonly [string, string])[] {
  return Object.entries(headers).flatMap(([name, value]) =>
    [value ?? []].flat().map(each => [name.toLowerCase(), each] as const),
  )
}

function explainSlowBody(bytes: number, facts: ConnectionFacts, deadline: Deadline): Failure {
  const text = `the body was incomplete after ${deadline.seconds} s: ${bytes} bytes received`
  return failure('timeout', text, undefined, facts)
}

function explainHttpError(
  error: Error,
  heard: Collector,
  facts: ConnectionFacts,
  deadline: Deadline,
): Failure {
  const code = codeOf(error)
  if (deadline.signal.aborted) return noAnswer(deadline, facts)
  const fail = (kind: Failure['kind'], text: string, hint?: string) => failure(kind, text, hint, facts)
  if (heard.isTlsAlert) return fail('malformed', 'the answer is a TLS alert', 'This port speaks TLS: add -S')
  // undici reports an unexpected answer in these ways, for example an unrequested 101.
  if (code === 'ERR_ASSERTION' || error.message === 'bad response' || error.message === 'bad upgrade')
    return fail('malformed', 'the answer does not belong to the request')
  if (code === 'UND_ERR_SOCKET' || (code === 'UND_ERR_RES_CONTENT_LENGTH_MISMATCH' && heard.begun))
    return fail('closed', `the server closed the connection ${heard.progress}`)
  if (code === 'ECONNRESET') return fail('closed', `the server reset the connection ${heard.progress}`)
  if (code === 'UND_ERR_HEADERS_OVERFLOW') return fail('malformed', heard.head.overhead.tooLong)
  if (error.name === 'HTTPParserError') {
    const why = /\([^()]*\)$/.exec(error.message)?.[0] ?? `(${error.message})`
    if (heard.begun) return fail('malformed', `the body is not valid HTTP ${why}`)
    return fail(
      'malformed',
      `the answer is not valid HTTP ${why}`,
      'Use -S if the port uses TLS, or --tcp for another protocol',
    )
  }
  if (code === 'OVERHEAD' || code.startsWith('UND_ERR_')) return fail('malformed', error.message)
  return explainSocketError(error, deadline, facts)
}
