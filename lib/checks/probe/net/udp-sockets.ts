import { createSocket, type Socket } from 'node:dgram'
import { once } from 'node:events'
import { codeOf } from '@lvs/plugin/text'
import { familyOf } from '#core/address.ts'

/**
 * Two sockets on one port. Linux reports ICMP errors only to a connected socket, but gives it only the datagrams of its peer.
 * So a second socket gets those from other addresses.
 */
export interface SocketPair extends Disposable {
  readonly connected: Socket
  readonly others: Socket
  /** The kernel then drops the datagrams from other addresses. */
  closeOthers(): void
}

/** Another program may take the port in the moment in which it is free. */
const maxTries: number = 3

/** Throws the error of the system if this host cannot send to the address. */
export async function openSocketPair(address: string, port: number, tries = 1): Promise<SocketPair> {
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
    await Promise.all([connected, others].map(each => bind(each, own)))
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

/** For a socket that can share its port, the kernel may choose the port of another pair. */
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
