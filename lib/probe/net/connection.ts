import { connect as connectSocket, type Socket } from 'node:net'
import type { Deadline } from '../deadline.ts'
import { countGarbage } from '../force-gc.ts'
import { type Outcome, success } from '../outcome.ts'
import type { Connection } from './connection-facts.ts'
import { awaitHandshake, tryAddresses } from './handshake.ts'
import { noAnswer } from './socket-error.ts'
import type { TlsRequest } from './tls.ts'

/** Where to connect to, and with which TLS. */
export interface Target {
  /** An address or a name. */
  readonly host: string
  readonly port: number
  readonly family?: 4 | 6
  readonly tls?: TlsRequest
  /** The address of this host that the connection comes from. Absent: the kernel chooses. */
  readonly source?: string
}

/**
 * Opens a connection, and TLS over it if the target asks for TLS. If the certificate cannot be trusted, the result is
 * a failure of kind `untrusted`, and nothing has been sent.
 */
export function connect(target: Target, deadline: Deadline): Promise<Outcome<Connection>> {
  return tryAddresses(target, deadline, address => connectTo(address, target, deadline))
}

/** A closed socket stays in memory until a full collection. Without its listeners, the rest of the check does not. */
export function disconnect(socket: Socket): void {
  socket.destroy()
  for (const event of ['connect', 'data', 'end', 'error']) socket.removeAllListeners(event)
  socket.on('error', ignore)
}

const ignore = () => undefined

/** A TLS connection leaves about so much garbage. */
const tlsBytes = 80_000

async function connectTo(address: string, target: Target, deadline: Deadline): Promise<Outcome<Connection>> {
  if (target.tls === undefined) return openSocket(address, target, deadline)
  // Loading TLS and its roots takes longer than most answers: do it before the connection is open.
  const { prepare, secure, systemRoots } = await import('./tls.ts')
  countGarbage(tlsBytes)
  let request = target.tls
  for (;;) {
    const context = prepare(request)
    if (!context.ok) return context
    const opened = await openSocket(address, target, deadline)
    if (!opened.ok) return opened
    const secured = await secure(opened.value, request, context.value, deadline)
    if (secured !== 'issuer unknown') return secured
    request = { ...request, ca: systemRoots() }
  }
}

async function openSocket(
  address: string,
  { port, source }: Target,
  deadline: Deadline,
): Promise<Outcome<Connection>> {
  if (deadline.signal.aborted) return noAnswer(deadline)
  const socket = connectSocket({ host: address, port, localAddress: source, autoSelectFamily: false })
  const opened = await awaitHandshake(address, port, deadline, end => {
    // Only this part of the message shows that connect() itself has failed.
    socket.once('error', error => end({ error, isLocal: error.message.includes(' - Local (') }))
    socket.once('connect', () => end())
  })
  if (!opened.ok) {
    disconnect(socket)
    return opened
  }
  socket.removeAllListeners('error').on('error', ignore)
  return success({ socket, facts: opened.value })
}
