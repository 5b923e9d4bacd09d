import { familyOf } from '#core/address.ts'
import type { Protocol } from '#core/service.ts'

/** An open port: a listening socket of TCP or SCTP, or an unconnected socket of UDP. Plain JSON. */
export interface Socket {
  readonly protocol: Protocol
  /** Family of the socket: on all addresses, an IPv6 socket may accept IPv4 too. */
  readonly family: 4 | 6
  /** The address in canonical text; `0.0.0.0` and `::` mean all addresses. */
  readonly address: string
  readonly port: number
  /** For an IPv6 socket on all addresses: it does not accept IPv4. Only ss(8) shows this. */
  readonly ipv6Only?: boolean
  /** TCP connections that the service has not accepted yet; undefined if there are none. */
  readonly waiting?: number
}

export function isWildcard({ address }: Pick<Socket, 'address'>): boolean {
  return address === '0.0.0.0' || address === '::'
}

/** Returns whether the socket accepts packets for this address and port. `perhaps`: an IPv6 socket may accept IPv4. */
export function servesAddress(
  socket: Socket,
  expected: Pick<Socket, 'protocol' | 'address' | 'port'>,
): 'yes' | 'no' | 'perhaps' {
  if (socket.protocol !== expected.protocol || socket.port !== expected.port) return 'no'
  if (socket.address === expected.address) return 'yes'
  const family = familyOf(expected.address)
  if (socket.address === '0.0.0.0') return family === 4 ? 'yes' : 'no'
  if (socket.address !== '::') return 'no'
  if (family === 6) return 'yes'
  return socket.ipv6Only === undefined ? 'perhaps' : socket.ipv6Only ? 'no' : 'yes'
}
