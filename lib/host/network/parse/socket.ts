import type { Protocol } from '#addresses/service.ts'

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

/** True if a socket listens on all addresses of its family. */
export function isWildcard({ address }: Pick<Socket, 'address'>): boolean {
  return address === '0.0.0.0' || address === '::'
}
