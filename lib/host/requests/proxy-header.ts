/** The header of the PROXY protocol, as in doc/proxy-protocol.txt of HAProxy. */

import type { Socket } from 'node:net'
import { bytesOf } from '#addresses/subnet.ts'

/** The version of the PROXY protocol: 1 is text, and 2 is binary. */
export type ProxyVersion = 1 | 2

type Ends = Pick<Socket, 'localAddress' | 'localPort' | 'remoteAddress' | 'remotePort'>

const signature = Buffer.from('\r\n\r\n\0\r\nQUIT\n', 'latin1')
/** Version 2, and the command PROXY. With LOCAL, a server would treat the check as a health check, not as a client. */
const command = 0x21
const [tcp4, tcp6] = [0x11, 0x21]

/** Builds a PROXY header that names this host as the client, and the other end of the socket as the server. curl does the same. */
export function formatProxyHeader(version: ProxyVersion, ends: Ends): Buffer {
  const addresses = [ends.localAddress, ends.remoteAddress].map(trimAddress)
  const ports = [ends.localPort ?? 0, ends.remotePort ?? 0]
  const isIpv6 = addresses.some(address => address.includes(':'))
  if (version === 1)
    return Buffer.from(`PROXY TCP${isIpv6 ? 6 : 4} ${[...addresses, ...ports].join(' ')}\r\n`)
  const bytes = [...addresses.flatMap(address => bytesOf(address) ?? []), ...ports.flatMap(splitWord)]
  return Buffer.of(...signature, command, isIpv6 ? tcp6 : tcp4, ...splitWord(bytes.length), ...bytes)
}

/**
 * Removes the interface and the prefix `::ffff:` from an address.
 * The header has no place for an interface, and a connection to a mapped address uses IPv4.
 */
function trimAddress(address = ''): string {
  return address.replace(/%.*|^::ffff:(?=\d+\.)/g, '')
}

function splitWord(word: number): number[] {
  return [word >> 8, word & 0xff]
}
