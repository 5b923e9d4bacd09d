import { type Deadline, raceDeadline, remaining } from '../deadline.ts'
import { countGarbage, release } from '../force-gc.ts'
import { connect, disconnect } from '../net/connection.ts'
import type { Connection, ConnectionFacts } from '../net/connection-facts.ts'
import { explainSocketError, noAnswer } from '../net/socket-error.ts'
import { failure, type Outcome, success } from '../outcome.ts'
import { codeOf } from '../system-error.ts'
import { Answer } from './answer.ts'
import { formatRequest, type HttpRequest } from './request.ts'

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

/** Sends one request and reads the answer, up to `maxBody` bytes of it. It does not follow redirects. */
export async function request(asked: HttpRequest, deadline: Deadline): Promise<Outcome<HttpReply>> {
  const bytes = formatRequest(asked)
  if (!bytes.ok) return bytes
  const opened = await connect(asked.target, deadline)
  if (!opened.ok) return opened
  const answer = new Answer(asked)
  const reply = await exchange(bytes.value, answer, opened.value, deadline)
  disconnect(opened.value.socket)
  answer.close()
  const encoding = answer.findHeader('content-encoding')
  if (!reply.ok || encoding === undefined || reply.value.body.length === 0) return reply
  const { decode } = await import('./decode.ts')
  const { body, bodyCut } = reply.value
  return success({
    ...reply.value,
    ...(await decode(body, encoding, asked.maxKept ?? asked.maxBody, bodyCut)),
  })
}

function exchange(
  bytes: string,
  answer: Answer,
  { socket, facts }: Connection,
  deadline: Deadline,
): Promise<Outcome<HttpReply>> {
  const expire = () =>
    answer.status === 0
      ? noAnswer(deadline, facts)
      : failure(
          'timeout',
          `the body was incomplete after ${deadline.seconds} s: ${answer.bodyBytes} bytes received`,
          undefined,
          facts,
        )
  return raceDeadline<Outcome<HttpReply>>(deadline, expire, settle => {
    const began = deadline.elapsed() - facts.connectMs - (facts.tlsMs ?? 0)
    let firstByteMs: number | undefined
    const end = (outcome: Outcome<HttpReply>) => {
      socket.destroy()
      settle(outcome)
    }
    const succeed = (totalMs: number) =>
      end(success(describeReply(answer, facts, firstByteMs ?? totalMs, totalMs)))
    const close = (verb: string) => {
      answer.finish()
      if (answer.isComplete) succeed(deadline.elapsed() - began)
      else end(failure('closed', `the server ${verb} the connection ${answer.progress}`, undefined, facts))
    }
    socket.on('data', (part: Buffer) => {
      const now = deadline.elapsed() - began
      firstByteMs ??= now
      answer.add(part)
      countGarbage(part.length)
      release(part)
      if (answer.isComplete) succeed(now)
      else if (answer.problem !== undefined)
        end(failure('malformed', answer.problem.text, answer.problem.hint, facts))
      // Fast servers can keep this process so busy that no timer fires.
      else if (remaining(deadline) === 0) end(expire())
    })
    socket.on('end', () => close('closed'))
    socket.on('error', error =>
      codeOf(error) === 'ECONNRESET' ? close('reset') : end(explainSocketError(error, deadline, facts)),
    )
    socket.write(bytes, 'latin1')
  })
}

function describeReply(
  answer: Answer,
  connection: ConnectionFacts,
  firstByteMs: number,
  totalMs: number,
): HttpReply {
  const { status, statusLine, headers, bodyBytes, isCut: bodyCut, body, found } = answer
  return { connection, status, statusLine, headers, firstByteMs, totalMs, bodyBytes, bodyCut, body, found }
}
