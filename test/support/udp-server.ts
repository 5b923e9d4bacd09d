import { createSocket, type RemoteInfo, type Socket } from 'node:dgram'
import { once } from 'node:events'
import { type Answer, decode, encode, type Packet } from 'dns-packet'

export interface UdpServer extends Disposable {
  readonly socket: Socket
  readonly port: number
  /** The source port of each datagram that has come. */
  readonly senders: readonly number[]
}

/** @param number counts the datagrams from this source port, from 1 */
export type UdpBehaviour = (
  datagram: Buffer,
  reply: (answer: Buffer | string) => void,
  number: number,
  sender: RemoteInfo,
) => void

export async function startUdp(behaviour: UdpBehaviour, host = '127.0.0.1'): Promise<UdpServer> {
  const socket: Socket = createSocket(host.includes(':') ? 'udp6' : 'udp4')
  const senders: number[] = []
  socket.on('message', (datagram, sender) => {
    senders.push(sender.port)
    const number: number = senders.filter(each => each === sender.port).length
    behaviour(datagram, answer => socket.send(answer, sender.port, sender.address), number, sender)
  })
  await once(socket.bind(0, host), 'listening')
  return { socket, port: socket.address().port, senders, [Symbol.dispose]: () => void socket.close() }
}

export const www: Answer = { type: 'A', name: 'www.example.com', data: '192.0.2.80' }

/** The response of a name server, with these differences. */
export function respondTo(query: Buffer, more: Packet = {}): Buffer {
  const { id, questions } = decode(query)
  return encode({ type: 'response', id, questions, answers: [www], ...more })
}
