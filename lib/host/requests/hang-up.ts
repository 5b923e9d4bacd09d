/** Ends each connection as a well-behaved client does. Servers log other ends as errors, and some block the address. */

import type { Socket } from 'node:net'
import { limitWaiting } from '@lvs/plugin/runner'
import { countGarbage, releaseBuffer } from '#probes/force-gc.ts'
import { closingConnections } from './closing.ts'
import { replyToGreeting } from './greeting/greeting.ts'
import type { ClientTurn, GreetingReply } from './greeting/turn.ts'
import type { Target } from './target.ts'
import { findPortConvention, nrpePort } from './usual-ports.ts'

/**
 * Timeouts in milliseconds. `answer`: for each response after the greeting.
 * `close`: for a server that owes no response to close its side.
 */
const waits = { answer: 2_000, close: 500 }
/**
 * Limits of a clean close, beyond which a connection just ends: the bytes of a greeting, the bytes to skip, the protocol
 * steps, and the connections that are being closed at the same time.
 */
export const hangUpLimits = { greeting: 4_096, bytes: 65_536, turns: 4, connections: 500 }

/**
 * Ends a connection on which the probe has sent nothing.
 * The server's greeting, or else the port, decides which closing commands are sent.
 * `heard` is what the probe has already read.
 */
export function hangUp(socket: Socket, target: Target, heard: Buffer = Buffer.alloc(0)): void {
  finish(socket, () => closeByProtocol(socket, target, heard))
}

/**
 * Ends a connection on which the probe has sent data.
 * It reads the rest first, because the kernel sends a reset if unread data remains.
 */
export function closeCleanly(socket: Socket, lastWords?: string): void {
  finish(socket, () => shutDown(socket, lastWords))
}

/**
 * Destroys a socket and removes its listeners. A closed socket stays in memory until a full garbage collection, and its
 * listeners would keep the rest of the check there too.
 */
export function disconnect(socket: Socket): void {
  socket.destroy()
  detachListeners(socket)
}

function detachListeners(socket: Socket): void {
  socket.pause()
  for (const event of ['connect', 'data', 'end', 'error']) socket.removeAllListeners(event)
  socket.on('error', ignore)
}

const ignore = () => undefined

function finish(socket: Socket, end: () => Promise<void>): void {
  detachListeners(socket)
  if (socket.destroyed || closingConnections.size >= hangUpLimits.connections) return void socket.destroy()
  const ended: Promise<void> = end()
    .catch(ignore)
    .then(() => {
      closingConnections.delete(ended)
      disconnect(socket)
    })
  closingConnections.add(ended)
}

async function closeByProtocol(plain: Socket, target: Target, heard: Buffer): Promise<void> {
  const { startsWithTls, greetingMs } = findPortConvention(target.port)
  const isUntouched: boolean = !('encrypted' in plain) && heard.length === 0 && plain.readableLength === 0
  if (isUntouched && target.port === nrpePort) return closeNrpe(plain, target)
  const needsTls: boolean = isUntouched && (target.tls !== undefined || startsWithTls)
  const socket: Socket = needsTls ? await addTls(plain, target) : plain
  let turn: ClientTurn | undefined = await awaitTurn(
    socket,
    replyToGreeting,
    target.isHttp ? 0 : greetingMs,
    heard,
  )
  for (let count = 1; turn?.next !== undefined && count <= hangUpLimits.turns; count++) {
    socket.write(turn.send ?? '')
    turn = await awaitTurn(socket, turn.next, waits.answer)
  }
  await shutDown(socket, turn?.send)
}

async function closeNrpe(plain: Socket, target: Target): Promise<void> {
  const request = (await import('./nrpe.ts')).buildNrpeVersionRequest(target)
  const socket: Socket = await addTls(plain, request.target)
  socket.write(request.send)
  await read(socket, waits.answer, () => true)
  await shutDown(socket)
}

/** Starts TLS on a plain socket. It accepts any certificate, because the closing commands contain no secret. */
async function addTls(plain: Socket, { host, tls }: Target): Promise<Socket> {
  const { prepareTlsContext, startTls } = await import('./tls.ts')
  const request = tls ?? { serverName: host, verify: false }
  const context = prepareTlsContext(request)
  if (!context.ok || !plain.writable) return plain
  const secured: Socket = startTls(plain, request, context.value).on('error', ignore)
  await waitFor(secured, waits.answer, done => secured.once('secureConnect', done))
  return secured
}

async function awaitTurn(
  socket: Socket,
  reply: GreetingReply,
  ms: number,
  before: Buffer = Buffer.alloc(0),
): Promise<ClientTurn | undefined> {
  let heard: Buffer = before
  let turn: ClientTurn | undefined = reply(heard)
  if (turn !== undefined || ms === 0) return turn
  await read(socket, ms, part => {
    heard = Buffer.concat([heard, part])
    turn = heard.length > hangUpLimits.greeting ? {} : reply(heard)
    return turn !== undefined
  })
  return turn
}

async function shutDown(socket: Socket, lastWords?: string | Buffer): Promise<void> {
  if (lastWords?.length && socket.writable) {
    socket.write(lastWords)
    // Once TLS has ended, Postfix cannot answer, and logs a lost connection.
    if ('encrypted' in socket) await read(socket, waits.answer, () => true)
  }
  // The empty text makes TLS send the rest of its handshake first. Otherwise Node may close the connection before.
  if (socket.writable && 'encrypted' in socket) socket.end('')
  else if (socket.writable) socket.end()
  await read(socket, lastWords || 'encrypted' in socket ? waits.answer : waits.close, () => false)
  socket.destroy()
}

/** Reads from the socket until `isEnough` returns true, or for at most `ms`. `isEnough` must not keep the buffer that it gets. */
async function read(socket: Socket, ms: number, isEnough: (part: Buffer) => boolean): Promise<void> {
  let bytes = 0
  await waitFor(socket, ms, done => {
    socket.resume().on('data', (part: Buffer) => {
      bytes += part.length
      if (isEnough(part) || bytes > hangUpLimits.bytes) {
        detachListeners(socket)
        done()
      }
      countGarbage(part.length)
      releaseBuffer(part)
    })
  })
  detachListeners(socket)
}

/** Waits until `done` is called, the connection closes, or `ms` milliseconds have passed. */
async function waitFor(socket: Socket, ms: number, start: (done: () => void) => void): Promise<void> {
  if (socket.destroyed) return
  const { promise, resolve } = Promise.withResolvers<void>()
  const done = () => resolve()
  // Timers run before sockets are read, so a greeting may have arrived while this process was busy.
  const timer = limitWaiting(ms, () => setImmediate(done))
  socket.once('close', done)
  start(done)
  await promise
  timer.stop()
  socket.off('close', done)
}
