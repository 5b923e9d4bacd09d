import { type Deadline, raceDeadline } from '@lvs/plugin'
import { limitWaiting, type Timer } from '@lvs/plugin/runner'
import { codeOf } from '@lvs/plugin/text'
import { countGarbage, releaseBuffer } from '#probes/force-gc.ts'
import { type Failure, type Outcome, success } from '#probes/outcome.ts'
import { pause } from '#probes/pause.ts'
import { connect } from './connection.ts'
import type { Connection, ConnectionFacts, Timed } from './connection-facts.ts'
import type { HandshakeResult } from './handshake/parse/handshake-result.ts'
import { closeCleanly, hangUp, hangUpLimits } from './hang-up.ts'
import { BoundedBytes } from './http/bounded-bytes.ts'
import { StreamSearch } from './http/stream-search.ts'
import { closedSilently, explainSocketError, noAnswer } from './socket-error.ts'
import type { HandshakeRequest, Target } from './target.ts'

/** What the TCP probe sends and reads on one connection. */
export interface TcpRequest {
  readonly target: Target
  /** Runs a protocol handshake, and ignores the settings below. Its result is in `standing` of the reply. */
  readonly exchange?: HandshakeRequest
  /** Sent as soon as the connection is open. */
  readonly send?: string | Buffer
  /** Reading ends when one of these texts has arrived, or all of them with `all`. Without any text, nothing is read. */
  readonly expect?: readonly string[]
  readonly all?: boolean
  /** Reads until the server closes the connection, and returns the first bytes as `content`. */
  readonly toEnd?: boolean
  /** Closes the sending side at once. A server that has accepted the connection then closes the other side. */
  readonly endsAtOnce?: boolean
  /** Gets each part of the response, and must not keep it. */
  readonly watch?: (part: Buffer) => void
  /** Reading ends as soon as this returns true. It is called after `watch`. */
  readonly isComplete?: () => boolean
  /** Lines to send one by one, each after a line of the server. The responses are in `answers` of the reply. */
  readonly turns?: readonly string[]
  /** Sent before the connection is closed. */
  readonly quit?: string
  /** Reading ends after this many bytes. */
  readonly maxBytes?: number
  /** Seconds to wait between sending and reading. */
  readonly delay?: number
}

/**
 * The result of the TCP probe.
 * Times are in ms, and cover connecting and waiting for the server, without `delay` and without the work of this process.
 */
export interface TcpReply extends Timed {
  readonly connection: ConnectionFacts
  /** The beginning of the response, as UTF-8 with U+FFFD for invalid bytes. */
  readonly received: string
  readonly bytes: number
  /** Which of `expect` were found, in their order. */
  readonly found: readonly boolean[]
  /** Why reading ended. `silent`: the server paused for two seconds after it had begun to respond. */
  readonly ended: 'not read' | 'found' | 'closed' | 'limit' | 'silent'
  /** With `toEnd`: the server reset the connection after it had begun to respond. */
  readonly isReset?: true
  /** The first 16,000 bytes, with `toEnd`. */
  readonly content?: Buffer
  /** The server's greeting, and its response to each of `turns`. */
  readonly answers?: readonly string[]
  readonly standing?: HandshakeResult
}

/** After a pause of this length the response counts as complete, as in check_tcp. */
const pauseMs = 2_000
const keptCharacters = 4_000
const nothingReceived = { received: '', bytes: 0, found: [] } as const

/**
 * Connects, sends, reads until the expected text has arrived, and closes.
 * If the request sends nothing, the connection is closed in the way that the server's protocol expects.
 */
export async function probeTcp(request: TcpRequest, deadline: Deadline): Promise<Outcome<TcpReply>> {
  if (request.exchange !== undefined) {
    const { runProtocolHandshake } = await import('./handshake/handshake.ts')
    const reply = await runProtocolHandshake(request.target, request.exchange, deadline)
    return reply.ok ? success({ ...nothingReceived, ended: 'found', ...reply.value }) : reply
  }
  const opened = await connect(request.target, deadline)
  if (!opened.ok) return acceptEarlyReset(request, opened) ?? opened
  const { socket, facts } = opened.value
  const greeting = new BoundedBytes(hangUpLimits.greeting)
  try {
    const began = deadline.elapsed() + (request.delay ?? 0) * 1000
    const heard = await sendAndRead(opened.value, request, greeting, deadline)
    if (!heard.ok) return heard
    const waitedMs = Math.max(0, deadline.elapsed() - began)
    const totalMs = facts.connectMs + (facts.tlsMs ?? 0) + waitedMs
    return success({ connection: facts, ...heard.value, totalMs })
  } finally {
    if (request.send?.length || request.quit || request.turns) closeCleanly(socket, request.quit)
    else hangUp(socket, request.target, greeting.bytes)
  }
}

/**
 * Turns a reset during connect into a success if nothing was to be read, because the connection was made.
 * A reset right after the TCP handshake can be reported before the handshake, and then looks like a failed connection.
 */
function acceptEarlyReset(request: TcpRequest, problem: Failure): Outcome<TcpReply> | undefined {
  const { connection } = problem
  if (problem.kind !== 'closed' || connection === undefined || connection.tls !== undefined) return undefined
  if (request.target.tls !== undefined || isReading(request)) return undefined
  return success({ connection, ...nothingReceived, ended: 'not read', totalMs: connection.connectMs })
}

function isReading({ expect = [], toEnd = false, turns }: TcpRequest): boolean {
  return expect.length > 0 || toEnd || turns !== undefined
}

type TcpReceived = Pick<
  TcpReply,
  'received' | 'bytes' | 'found' | 'ended' | 'isReset' | 'content' | 'answers'
>

async function sendAndRead(
  connection: Connection,
  request: TcpRequest,
  greeting: BoundedBytes,
  deadline: Deadline,
): Promise<Outcome<TcpReceived>> {
  const { socket } = connection
  if (request.send !== undefined) socket.write(request.send)
  if (request.endsAtOnce) socket.end()
  if (request.delay) await pause(request.delay * 1000, deadline)
  if (request.turns !== undefined) {
    const { runLineDialogue } = await import('./tcp-dialogue.ts')
    const answers = await runLineDialogue(connection, request.turns, deadline)
    if (!answers.ok) return answers
    return success({ ...nothingReceived, ended: 'closed', answers: answers.value })
  }
  if (isReading(request)) return readTcpResponse(connection, request, greeting, deadline)
  if (deadline.signal.aborted) return noAnswer(deadline, connection.facts)
  return success({ ...nothingReceived, ended: 'not read' })
}

/**
 * Reads the response until there is a reason to stop (see `ended` of `TcpReply`).
 * `greeting` gets the first bytes, whatever `maxBytes` is.
 */
async function readTcpResponse(
  { socket, facts }: Connection,
  request: TcpRequest,
  greeting: BoundedBytes,
  deadline: Deadline,
): Promise<Outcome<TcpReceived>> {
  const { expect = [], all = false, toEnd = false, maxBytes = keptCharacters } = request
  const finder = new StreamSearch(expect)
  const { found } = finder
  const kept = new BoundedBytes(4 * keptCharacters)
  let pausing: Timer | undefined
  const heard = (ended: TcpReceived['ended'], error?: Error | null) => {
    socket.pause()
    return success({
      received: kept.bytes.toString('utf8').slice(0, keptCharacters),
      bytes: kept.total,
      found,
      ended,
      ...(toEnd ? { content: kept.bytes } : {}),
      ...(toEnd && codeOf(error) === 'ECONNRESET' && { isReset: true as const }),
    })
  }
  const expire = () => (kept.total > 0 ? heard('silent') : noAnswer(deadline, facts))
  const outcome = await raceDeadline<Outcome<TcpReceived>>(deadline, expire, settle => {
    const fail = (problem: Failure, error?: Error | null) =>
      settle(kept.total > 0 ? heard('closed', error) : problem)
    const close = (error?: Error | null) => fail(closedSilently(facts), error)
    socket.on('data', (read: Buffer) => {
      greeting.add(read)
      const part = read.subarray(0, maxBytes - kept.total)
      kept.add(part)
      finder.add(part)
      request.watch?.(part)
      countGarbage(read.length)
      releaseBuffer(read)
      if (!toEnd && (all ? found.every(Boolean) : found.some(Boolean))) return settle(heard('found'))
      if (request.isComplete?.()) return settle(heard('found'))
      if (kept.total >= maxBytes) return settle(heard('limit'))
      if (toEnd) return
      pausing?.stop()
      pausing = limitWaiting(pauseMs, () => settle(heard('silent')))
    })
    // Node reports a reset that arrives together with data as a normal end. An empty write sends nothing, but gets the error.
    socket.once('end', () => (toEnd && socket.writable && !facts.tls ? socket.write('', close) : close()))
    socket.once('error', error => fail(explainSocketError(error, deadline, facts), error))
    socket.once('close', () => close())
  })
  pausing?.stop()
  return outcome
}
