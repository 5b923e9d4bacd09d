/**
 * The connection on which a protocol handshake runs.
 * It limits the bytes that are read, starts TLS, and offers a stream to database client libraries.
 */

import type { Socket } from 'node:net'
import { Duplex } from 'node:stream'
import type { Deadline } from '@lvs/plugin'
import { formatSize } from '@lvs/plugin/text'
import { fix, orElse } from '#findings/action.ts'
import { type Failure, failure, overLimit } from '#probes/outcome.ts'
import { pause, waitAtMost } from '#probes/pause.ts'
import { redactToolMessage } from '#secrets/redact.ts'
import type { Connection, ConnectionFacts } from '../connection-facts.ts'
import { closeCleanly, hangUp } from '../hang-up.ts'
import { explainSocketError } from '../socket-error.ts'
import type { Target } from '../target.ts'
import type { DatabaseHealth } from './parse/condition.ts'
import type { HandshakeParser, HandshakeResult } from './parse/handshake-result.ts'

/**
 * An error whose message was written by this program.
 * It says why a response is not read further, and quotes nothing from the server.
 */
export class HandshakeAbortError extends Error {}

/** The size limit for all responses of a handshake together. Real servers send less than a tenth. */
const maxBytes = 16_384
/** The size limit if the condition of a database is queried too. `conditionMs` is the time limit for these queries. */
const maxConditionBytes = 131_072
const conditionMs = 3_000

/** The connection of one protocol handshake. After a failure, its promises never settle, and `onFailure` ends the handshake. */
export class HandshakeConnection {
  facts: ConnectionFacts
  /** All that the server has sent since the last request. */
  heard: Buffer = Buffer.alloc(0)
  /** The result if the server closes the connection now. */
  known: HandshakeResult | undefined
  /** Set when the server has served the check, with the time of that moment. No later failure changes this result. */
  served: { readonly standing: HandshakeResult; readonly elapsed: number } | undefined
  /**
   * Set if the server must get no password: it lacks the trusted TLS that the target demands, or it is not verified and
   * asks for the password itself. This is the result of the handshake.
   */
  distrust: Failure | undefined
  /** The message that logs out. `leave` sends it before it closes the connection. */
  lastWords: string | undefined
  /** The time that this host needed to prepare TLS. */
  ownMs: number = 0
  onFailure: (problem: Failure) => void = () => undefined
  readonly ownAddress: string
  readonly target: Target
  readonly #deadline: Deadline
  #socket: Socket
  #bytes = 0
  #state: 'silent' | 'spoken' | 'left' = 'silent'
  #onData: ((part: Buffer) => void) | undefined

  constructor({ socket, facts }: Connection, target: Target, deadline: Deadline) {
    this.facts = facts
    this.target = target
    this.ownAddress = socket.localAddress ?? ''
    this.#deadline = deadline
    this.#socket = socket.setNoDelay()
    this.#listen()
  }

  send(words: string | Buffer): void {
    if (this.#state === 'left') return
    this.#state = 'spoken'
    this.heard = Buffer.alloc(0)
    this.#socket.write(words)
  }

  read<T>(reader: HandshakeParser<T>): Promise<T> {
    return new Promise(resolve => {
      this.#onData = () => {
        const value: T | undefined = reader(this.heard)
        if (value !== undefined) resolve(value)
      }
      this.#onData(this.heard)
    })
  }

  /** Adds the health of the database, from `ask`, to a successful result. If `ask` takes too long, the health is `isUnread`. */
  async addCondition(
    standing: HandshakeResult,
    ask: () => Promise<DatabaseHealth>,
  ): Promise<HandshakeResult> {
    const unread: HandshakeResult = { ...standing, condition: { isUnread: true } }
    this.known = unread
    this.served = { standing: unread, elapsed: this.#deadline.elapsed() }
    const condition: DatabaseHealth | undefined = await waitAtMost(conditionMs, ask())
    return condition === undefined ? unread : { ...standing, condition }
  }

  withholdPassword(): void {
    const text: string = 'the server is not verified, so the check does not send it the password'
    const hint = [
      fix('Use -S, with --ca-cert FILE for your own issuer'),
      orElse(fix('To send the password to any host that has this address, use --cleartext-password')),
    ]
    this.distrust ??= failure('denied', text, hint, this.facts)
  }

  wait(milliseconds: number): Promise<void> {
    return pause(milliseconds, this.#deadline)
  }

  /** Turns on TLS if the server offers it, as the usual clients do. The certificate only matters if `target.tls` is set. */
  async secure(isOffered: boolean): Promise<void> {
    const { tls: demanded, host } = this.target
    if (!isOffered) {
      this.distrust = demanded && failure('refused', 'the server does not offer TLS', undefined, this.facts)
      return
    }
    const began: number = this.#deadline.elapsed()
    const { prepareTlsContext, upgradeToTls } = await import('../tls.ts')
    const { systemRoots } = await import('../certificate-chain.ts')
    const ca: string | undefined = demanded?.verify ? (demanded.ca ?? systemRoots()) : undefined
    const request = { serverName: host, ...demanded, ca, verify: false }
    const context = prepareTlsContext(request)
    this.ownMs = this.#deadline.elapsed() - began
    if (!context.ok) return this.#stop(context)
    if (this.#state === 'left') return this.#stop()
    this.#socket.off('data', this.#receive).off('close', this.#close)
    const plain: Connection = { socket: this.#socket, facts: this.facts }
    const secured = await upgradeToTls(plain, request, context.value, this.#deadline, closeCleanly)
    if (secured === 'issuer unknown') throw new RangeError('an unverified certificate needs no issuer')
    if (!secured.ok) return this.#stop(secured)
    const { socket, facts } = secured.value
    this.#socket = socket
    this.#listen()
    if (demanded !== undefined) this.facts = facts
    if (demanded?.verify && facts.tls?.problem !== undefined)
      this.distrust = failure('untrusted', facts.tls.problem, facts.tls.hint, facts)
  }

  /**
   * Returns a stream for a client library.
   * The library gets only the bytes within the limit, and its exceptions end only this handshake.
   */
  lend(): Duplex {
    const stream = new Duplex({
      read: () => undefined,
      write: (part: Buffer, _, done) => {
        this.send(part)
        done()
      },
    })
    this.#onData = part => stream.emit('data', part)
    return stream
  }

  /** Closes the connection. If the check has sent nothing, `hangUp` first says what the protocol of the server expects. */
  leave(): void {
    if (this.#state === 'silent') hangUp(this.#socket, { ...this.target, tls: undefined }, this.heard)
    else closeCleanly(this.#socket, this.lastWords)
    this.#state = 'left'
  }

  /**
   * Ends the handshake with an invalid response.
   * The message of a database library is filtered, because it may quote the server.
   */
  reportInvalid(error: unknown): void {
    const message: string = error instanceof Error ? error.message : 'an unknown error'
    const reason: string = error instanceof HandshakeAbortError ? message : redactToolMessage(message)
    this.onFailure(failure('malformed', `the answer is invalid (${reason})`, undefined, this.facts))
  }

  #listen(): void {
    this.#socket.on('data', this.#receive).on('close', this.#close)
    this.#socket.on('error', error => this.onFailure(explainSocketError(error, this.#deadline, this.facts)))
  }

  readonly #receive = (read: Buffer): void => {
    const limit: number = this.served === undefined ? maxBytes : maxConditionBytes
    const part: Buffer = read.subarray(0, Math.max(0, limit - this.#bytes))
    this.#bytes += read.length
    if (this.#bytes > limit) {
      this.#socket.pause()
      // The bytes within the limit come first: they may show another protocol.
      setImmediate(() => this.onFailure(overLimit('the answer exceeds', formatSize(limit), this.facts)))
    }
    try {
      this.heard = Buffer.concat([this.heard, part])
      this.#onData?.(part)
    } catch (error) {
      this.#socket.pause()
      this.reportInvalid(error)
    }
  }

  readonly #close = (): void => {
    const when: string = this.#bytes === 0 ? 'without sending anything' : 'before its answer was complete'
    const problem: Failure = failure(
      'closed',
      `the server closed the connection ${when}`,
      undefined,
      this.facts,
    )
    // A library may still be processing the last response.
    setImmediate(() => this.onFailure(problem))
  }

  #stop(problem?: Failure): Promise<never> {
    if (problem !== undefined) this.onFailure(problem)
    return new Promise(() => undefined)
  }
}
