import { type Deadline, raceDeadline, remaining } from '@lvs/plugin'
import { codeOf } from '@lvs/plugin/text'
import { countGarbage } from '#probes/force-gc.ts'
import { type Failure, failure, type Outcome, success } from '#probes/outcome.ts'
import { connect } from '../connection.ts'
import type { Connection, ConnectionFacts, Timed } from '../connection-facts.ts'
import { closeCleanly } from '../hang-up.ts'
import { explainSocketError, noAnswer } from '../socket-error.ts'
import { type HttpProtocolClient, HttpResponseCollector } from './answer.ts'
import { startHttp1Request } from './http1.ts'
import type { HttpViolation } from './parse/flaws.ts'
import { findRequestProblem, type HttpRequest } from './request.ts'

/**
 * An HTTP response. Times are in ms from the start of the connection, because resolving the name and loading the code for
 * TLS or HTTP/2 are not the server's time.
 */
export interface HttpReply extends Timed {
  readonly connection: ConnectionFacts
  /** Such as `HTTP/1.1 200 OK`. */
  readonly statusLine: string
  readonly status: number
  /** In the order they came, with names in lower case. */
  readonly headers: readonly (readonly [name: string, value: string])[]
  readonly firstByteMs: number
  /** The size of the body as it was sent. */
  readonly bodyBytes: number
  /** True if the body is longer than `maxBody`. */
  readonly bodyCut: boolean
  /** The body as it was sent; it may be only its beginning if `found` is set. */
  readonly body: Buffer
  /** The texts of `sought` that the body contains. */
  readonly found?: readonly string[]
  /** The Content-Encoding, if the body is compressed. A caller that needs the content calls `decode`. */
  readonly encoding?: string
  /** The rules of HTTP that the response breaks, although clients accept it. */
  readonly flaws?: readonly HttpViolation[]
}

/** Sends one request and reads the response, up to `maxBody` bytes of it. It does not follow redirects. */
export async function request(asked: HttpRequest, deadline: Deadline): Promise<Outcome<HttpReply>> {
  const problem = findRequestProblem(asked)
  if (problem !== undefined) return failure('denied', `the request cannot be sent: ${problem}`)
  const http2 = asked.version === '2' ? await import('./http2.ts') : undefined
  const opened = await connect({ ...asked.target, isHttp: true }, deadline)
  if (!opened.ok) return opened
  const { socket, facts } = opened.value
  const answer = new HttpResponseCollector(asked)
  const isHttp2 = http2 !== undefined && (facts.tls === undefined || facts.tls.protocol === 'h2')
  const speak = isHttp2 ? http2.startHttp2Request : startHttp1Request
  const reply = await exchange(update => speak(asked, answer, socket, update), answer, opened.value, deadline)
  closeCleanly(socket)
  // Without TLS, only a try shows whether a server speaks HTTP/2.
  if (isHttp2 && facts.tls === undefined && !answer.isHttp2 && !reply.ok && reply.kind !== 'timeout')
    return request({ ...asked, version: '1.1' }, deadline)
  return reply
}

/** Feeds the socket to the client that `speak` starts, until `answer` is complete or has a problem, or the time is over. */
async function exchange(
  speak: (update: () => void) => HttpProtocolClient,
  answer: HttpResponseCollector,
  { socket, facts }: Connection,
  deadline: Deadline,
): Promise<Outcome<HttpReply>> {
  const expire = (): Failure => {
    if (answer.status === 0) return noAnswer(deadline, facts)
    const text = `the body was incomplete after ${deadline.seconds} s: ${answer.bodyBytes} bytes received`
    return failure('timeout', text, undefined, facts)
  }
  let speaker: HttpProtocolClient | undefined
  const reply = await raceDeadline<Outcome<HttpReply>>(deadline, expire, settle => {
    const began = deadline.elapsed() - facts.connectMs - (facts.tlsMs ?? 0)
    let firstByteMs: number | undefined
    const end = (outcome: Outcome<HttpReply>) => {
      socket.pause()
      settle(outcome)
    }
    const update = () => {
      const now = deadline.elapsed() - began
      const { isComplete, problem } = answer
      if (answer.status > 0 || !answer.isHttp2) firstByteMs ??= now
      if (isComplete) end(success(describeReply(answer, facts, firstByteMs ?? now, now)))
      else if (problem !== undefined) end(failure(problem.kind, problem.text, problem.hint, facts))
      // Fast servers can keep this process so busy that no timer fires.
      else if (remaining(deadline) === 0) end(expire())
    }
    const close = async (verb: 'closed' | 'reset') => {
      await speaker?.finish()
      answer.refuse(`the server ${verb} the connection ${answer.progress}`, undefined, 'closed')
      update()
    }
    socket.on('data', (part: Buffer) => {
      answer.bytes += part.length
      countGarbage(part.length)
      speaker?.add(part)
      update()
    })
    socket.on('end', () => close('closed'))
    socket.on('error', error => {
      // HTTP/2 may still write after the server has sent its whole response and closed the connection.
      if (['ECONNRESET', 'EPIPE'].includes(codeOf(error))) void close('reset')
      else end(explainSocketError(error, deadline, facts))
    })
    speaker = speak(update)
  })
  speaker?.close?.()
  return reply
}

function describeReply(
  answer: HttpResponseCollector,
  connection: ConnectionFacts,
  firstByteMs: number,
  totalMs: number,
): HttpReply {
  const { status, statusLine, headers, bodyBytes, isCut: bodyCut, body, found, encoding } = answer
  const flaws = answer.flaws.size > 0 ? [...answer.flaws] : undefined
  return {
    connection,
    status,
    statusLine,
    headers,
    firstByteMs,
    totalMs,
    bodyBytes,
    bodyCut,
    body,
    found,
    encoding,
    flaws,
  }
}
