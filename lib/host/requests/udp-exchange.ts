/**
 * Sends a UDP request with retransmissions, as a client does.
 * It measures the response time and the lost datagrams, and detects a response from the wrong address.
 */

import { createSocket, type RemoteInfo, type Socket } from 'node:dgram'
import { once } from 'node:events'
import { type Deadline, raceDeadline, remaining } from '@lvs/plugin'
import { limitWaiting, type Timer } from '@lvs/plugin/runner'
import { codeOf, formatCount } from '@lvs/plugin/text'
import { familyOf } from '#addresses/address.ts'
import { formatEndpoint } from '#addresses/endpoint.ts'
import { countGarbage } from '#probes/force-gc.ts'
import { type Failure, failure, type Outcome, success } from '#probes/outcome.ts'
import type { ConnectionFacts, Timed } from './connection-facts.ts'
import { tryEachAddress } from './resolve.ts'
import { lastTryMs, silentSeconds } from './silence.ts'
import { explainSocketError, inspectThisHost, noAnswer, noAnswerWithin } from './socket-error.ts'
import type { Target } from './target.ts'

/** A UDP request that is repeated until a response arrives, as a client does it. */
export interface UdpExchangeRequest {
  readonly target: Pick<Target, 'host' | 'port' | 'family'>
  /** Builds a datagram. `turn` counts the datagrams of this exchange, from 0. */
  readonly compose: (turn: number) => Buffer
  /** Returns the turn that a datagram responds to, or the reason why it is no response. Absent: each datagram is a response. */
  readonly identify?: (datagram: Buffer) => number | string
  /** The service need not respond. It gets one datagram, and one second to refuse it. */
  readonly isOneWay?: boolean
}

/** The response to a UDP request. Its time counts from the datagram that got the response. */
export interface UdpExchangeReply extends Timed {
  readonly connection: ConnectionFacts
  readonly answer: Buffer
  /** The sender, such as `192.0.2.11:53`, if it differs from the address or port that the request was sent to. */
  readonly answeredFrom?: string
  /** The number of datagrams that were lost before the one that got the response. */
  readonly lost: number
}

const firstResendMs: number = 1_000
/** Milliseconds from the first datagram to the next ones. */
const resendMs: readonly number[] = [firstResendMs, 2_000, lastTryMs, 6_000, 8_500]
const laterResendMs: number = 5_000
const oneWaySeconds: number = 1
/** Milliseconds by which a response may be later than expected. */
const graceMs: number = 300
/** A socket is not read any further after this many useless datagrams. */
const maxIgnored: number = 1_000

/**
 * Sends a UDP request and waits for the response.
 * It uses one source port, so that a director sends all datagrams to the same real server.
 */
export function exchangeUdp(
  request: UdpExchangeRequest,
  deadline: Deadline,
): Promise<Outcome<UdpExchangeReply>> {
  return tryEachAddress(request.target, deadline, async address => {
    const { port } = request.target
    let sockets: SocketPair
    try {
      sockets = await openSocketPair(address, port)
    } catch (error) {
      return explainSendError(error as Error, address, deadline)
    }
    const conversation = new Conversation(request, { address, port, connectMs: 0 }, sockets, deadline)
    try {
      return await conversation.run()
    } finally {
      conversation.stop()
      sockets[Symbol.dispose]()
    }
  })
}

/** The servers that have responded to a check run. A check in a hurry waits longer than `silentSeconds` only for these. */
const answeringServers = new WeakMap<Deadline, Set<string>>()

interface Arrival {
  readonly answer: Buffer
  readonly time: number
  readonly turn: number | undefined
  readonly answeredFrom?: string
}

/** One exchange. `#first` is the first response from the server's address, and `#foreign` the first from any other one. */
class Conversation {
  readonly #request: UdpExchangeRequest
  readonly #server: ConnectionFacts
  readonly #sockets: SocketPair
  readonly #deadline: Deadline
  readonly #answering: Set<string>
  readonly #sendTimes: number[] = []
  readonly #timers: Timer[] = []
  #resend: Timer | undefined
  #settle: (outcome: Outcome<UdpExchangeReply>) => void = () => undefined
  #first: Arrival | undefined
  #foreign: Arrival | undefined
  #ignored = 0
  #strays = 0
  /** Why the last datagram of the server is not a valid response. */
  #flaw: string | undefined

  constructor(request: UdpExchangeRequest, server: ConnectionFacts, sockets: SocketPair, deadline: Deadline) {
    this.#request = request
    this.#server = server
    this.#sockets = sockets
    this.#deadline = deadline
    this.#answering = answeringServers.getOrInsertComputed(deadline, () => new Set())
  }

  get #endpoint(): string {
    return formatEndpoint(this.#server.address, this.#server.port)
  }

  run(): Promise<Outcome<UdpExchangeReply>> {
    const deadline: Deadline = this.#deadline
    const expire = () => this.#conclude(noAnswer(deadline))
    return raceDeadline<Outcome<UdpExchangeReply>>(deadline, expire, settle => {
      this.#settle = settle
      this.#sockets.connected
        .on('message', datagram => this.#receive(datagram))
        .on('error', error => this.#end(explainIcmpError(error, deadline)))
      this.#sockets.others.on('message', (datagram, sender) => this.#receiveForeign(datagram, sender))
      if (this.#request.isOneWay) this.#endAfter(oneWaySeconds * 1000, noAnswerWithin(oneWaySeconds))
      else if (deadline.isHurried) this.#timers.push(limitWaiting(silentSeconds * 1000, () => this.#hurry()))
      this.#send()
    })
  }

  stop(): void {
    for (const timer of [this.#resend, ...this.#timers]) timer?.stop()
  }

  #send(): void {
    const turn: number = this.#sendTimes.length
    const datagram: Buffer = this.#request.compose(turn)
    this.#sendTimes.push(this.#deadline.elapsed())
    this.#sockets.connected.send(datagram, error => {
      if (error !== null) this.#end(explainSendError(error, this.#server.address, this.#deadline))
    })
    if (this.#request.isOneWay) return
    const due: number | undefined = resendMs[turn]
    const usual: number = due === undefined ? laterResendMs : due - (resendMs[turn - 1] ?? 0)
    // Even a short time limit must allow a second datagram.
    const wait: number = turn === 0 ? Math.min(usual, remaining(this.#deadline) / 3) : usual
    this.#resend = limitWaiting(wait, () => this.#send())
  }

  #receive(answer: Buffer): void {
    const time: number = this.#deadline.elapsed()
    countGarbage(answer.length)
    const turn = this.#request.identify?.(answer)
    if (typeof turn === 'string') {
      const isFlood: boolean = ++this.#ignored >= maxIgnored
      this.#flaw = isFlood
        ? `${turn}, and the check stops after ${formatCount(maxIgnored)} such datagrams`
        : turn
      if (isFlood) this.#end()
      return
    }
    this.#answering.add(this.#endpoint)
    this.#resend?.stop()
    const isSecond: boolean = this.#first !== undefined
    // Only a slow server responds twice. In that case no datagram was lost.
    this.#first =
      this.#first === undefined ? { answer, time, turn } : { ...this.#first, turn: this.#first.turn ?? 0 }
    if (isSecond || turn !== undefined || this.#sendTimes.length === 1) this.#end()
    else this.#awaitSecondAnswer(time - (this.#sendTimes[0] ?? 0))
  }

  /** Waits for a response to the repeated datagram. If the server is only slow, it takes at most as long as the first one. */
  #awaitSecondAnswer(tookMs: number): void {
    this.#endAfter(Math.min(tookMs, this.#deadline.isHurried ? firstResendMs : tookMs) + graceMs)
  }

  #receiveForeign(answer: Buffer, { address, port }: RemoteInfo): void {
    const time: number = this.#deadline.elapsed()
    countGarbage(answer.length)
    if (++this.#strays === maxIgnored) this.#sockets.closeOthers()
    const turn = this.#request.identify?.(answer)
    if (typeof turn === 'string' || this.#first !== undefined) return
    const earlier: Arrival | undefined = this.#foreign
    this.#foreign ??= { answer, time, turn, answeredFrom: formatEndpoint(address, port) }
    // Without an id, it may be a stray datagram. A real response comes again after the next request.
    const isRepeated: boolean = earlier !== undefined && earlier.time < (this.#sendTimes.at(-1) ?? 0)
    if (isRepeated || (earlier === undefined && turn !== undefined)) this.#endAfter(graceMs)
  }

  #hurry(): void {
    if (!this.#answering.has(this.#endpoint)) this.#end(noAnswerWithin(silentSeconds))
  }

  #endAfter(ms: number, problem?: Failure): void {
    this.#timers.push(limitWaiting(ms, () => this.#end(problem)))
  }

  #end(problem: Failure = noAnswer(this.#deadline)): void {
    this.#settle(this.#conclude(problem))
  }

  /** Builds the result from what has arrived. Returns `problem` if nothing has. */
  #conclude(problem: Failure): Outcome<UdpExchangeReply> {
    const first: Arrival | undefined = this.#first
    // If only a retransmission got the right response, another real server has responded to the first datagram.
    const arrival = first === undefined || this.#countLost(first) > 0 ? (this.#foreign ?? first) : first
    if (arrival === undefined)
      return this.#flaw === undefined ? problem : failure('malformed', this.#flaw, undefined, this.#server)
    const { answer, answeredFrom, time, turn } = arrival
    const lost: number = this.#countLost(arrival)
    // A slow server that ignores retransmissions looks the same as packet loss.
    // So without an id, the time of only one lost datagram is subtracted.
    const totalMs: number = time - (this.#sendTimes[turn ?? Math.min(lost, 1)] ?? time)
    return success({ connection: this.#server, answer, answeredFrom, lost, totalMs })
  }

  #countLost({ turn, time }: Arrival): number {
    return turn ?? this.#sendTimes.filter(each => each <= time).length - 1
  }
}

/** Explains an error of a receiving socket. Such an error comes from the network, as ICMP. */
function explainIcmpError(error: Error, deadline: Deadline): Failure {
  const code: string = codeOf(error)
  if (code === 'ECONNREFUSED') return failure('refused', 'datagram refused')
  if (code === 'EMSGSIZE') return failure('unreachable', 'the datagram is too large for a router on the path')
  // Linux reports only lasting errors to a UDP socket.
  const isForbidden: boolean = ['EACCES', 'EHOSTUNREACH', 'ENETUNREACH'].includes(code)
  return isForbidden
    ? failure('unreachable', 'a router or firewall on the path forbids the datagram')
    : explainSocketError(error, deadline)
}

/** Explains an error that kept this host from sending the datagram. */
function explainSendError(error: Error, address: string, deadline: Deadline): Failure {
  const code: string = codeOf(error)
  // The refusal of an earlier datagram.
  if (code === 'ECONNREFUSED') return explainIcmpError(error, deadline)
  const failed: Failure = explainSocketError(error, deadline)
  if (failed.kind === 'malformed')
    return { ...failure('denied', `this host cannot send the datagram (${code})`), code }
  if (failed.kind !== 'unreachable') return failed
  return { ...failed, code, hint: inspectThisHost(`ip route get ${address}`) }
}

/**
 * Two sockets on one port. Linux reports ICMP errors only to a connected socket, but gives it only the datagrams of its peer.
 * So a second socket gets those from other addresses.
 */
interface SocketPair extends Disposable {
  readonly connected: Socket
  readonly others: Socket
  /** The kernel then drops the datagrams from other addresses. */
  closeOthers(): void
}

/** Attempts to bind a socket pair. Another program may take the port in the moment in which it is free. */
const maxTries: number = 3

/** Opens a socket pair on a free port. Throws the system error if this host cannot send to the address. */
async function openSocketPair(address: string, port: number, tries = 1): Promise<SocketPair> {
  const type = `udp${familyOf(address)}` as const
  const own: number = await findFreePort(type)
  const connected: Socket = createSocket({ type, reuseAddr: true })
  const others: Socket = createSocket({ type, reuseAddr: true })
  const open = new Set<Socket>([connected, others])
  const closeOnce = (socket: Socket): void => {
    if (open.delete(socket)) socket.removeAllListeners().on('error', ignore).close()
  }
  const close = (): void => open.forEach(closeOnce)
  try {
    await Promise.all([connected, others].map(socket => bind(socket, own)))
    const isConnected = once(connected, 'connect')
    connected.connect(port, address)
    await isConnected
    others.on('error', ignore)
    return { connected, others, closeOthers: () => closeOnce(others), [Symbol.dispose]: close }
  } catch (error) {
    close()
    if (codeOf(error) !== 'EADDRINUSE' || tries === maxTries) throw error
    return openSocketPair(address, port, tries + 1)
  }
}

const ignore = (): undefined => undefined

/**
 * Finds a free port with a socket that does not share it.
 * For a socket that can share its port, the kernel may choose the port of another pair.
 */
async function findFreePort(type: 'udp4' | 'udp6'): Promise<number> {
  const socket: Socket = createSocket(type)
  try {
    await bind(socket, 0)
    return socket.address().port
  } finally {
    socket.close()
  }
}

function bind(socket: Socket, port: number): Promise<unknown> {
  const isBound = once(socket, 'listening')
  socket.bind(port)
  return isBound
}
