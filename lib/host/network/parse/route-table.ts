/** Parses the routing tables in /proc/net, and looks up routes in them without starting a process. */

import { uniq } from 'es-toolkit/array'
import { countBits } from '#addresses/ipv4-number.ts'
import { networkOf } from '#addresses/subnet.ts'

/** A line of the routing table. Plain JSON. */
export interface MatchedRoute {
  /** The destination, as `networkOf` writes it: `192.0.2.0/24`. */
  readonly network: string
  readonly prefix: number
  /** The outgoing interface; undefined if the kernel drops the packets: blackhole, unreachable or prohibit. */
  readonly device: string | undefined
  readonly hasGateway: boolean
}

/**
 * Parses `/proc/net/route`, the main table for IPv4 (fib_route_seq_show in fib_trie.c).
 * A route that drops packets has no device.
 * Addresses are in the byte order of the processor, which is little-endian wherever keepalived has packages.
 * A metric from 2^31 on is printed as a negative number.
 */
export function parseRoutes4(text: string): MatchedRoute[] {
  const lines = text.matchAll(
    /^(\S+)\t([\dA-F]{8})\t([\dA-F]{8})\t[\dA-F]{4}\t\d+\t\d+\t-?\d+\t([\dA-F]{8})\t.*\n/gm,
  )
  return Array.from(lines, ([, device = '', network = '', gateway, mask = '']) => {
    const prefix = countBits(Number.parseInt(mask, 16))
    const bits = Number.parseInt(network, 16)
    const address = [0, 8, 16, 24].map(shift => (bits >>> shift) & 255)
    return {
      network: `${address.join('.')}/${prefix}`,
      prefix,
      device: device === '*' ? undefined : device,
      hasGateway: gateway !== '00000000',
    }
  })
}

/** RTF_REJECT of linux/route.h. */
const reject = 0x200
/** RTF_LOCAL and RTF_ANYCAST of linux/ipv6_route.h: addresses of this host. */
const ownAddressFlags = 0x8010_0000

/** Parses `/proc/net/ipv6_route` (rt6_info_route in ip6_fib.c), without multicast and without the addresses of this host. */
export function parseRoutes6(text: string): MatchedRoute[] {
  const lines = text.matchAll(
    /^([\da-f]{32}) ([\da-f]{2}) [\da-f]{32} [\da-f]{2} ([\da-f]{32}) [\da-f]{8} [\da-f]{8} [\da-f]{8} ([\da-f]{8}) +(\S+)\n/gm,
  )
  // The formatted networks are cached, because each interface has a route to fe80::/64.
  const networks = new Map<string, string>()
  const routes = lines.flatMap(
    ([, digits = '', length = '', gateway = '', flags = '', device = '']): MatchedRoute[] => {
      const [prefix, bits] = [Number.parseInt(length, 16), Number.parseInt(flags, 16)]
      const isDropped = (bits & reject) !== 0
      // A default route that drops packets is skipped: the kernel ends each table with one.
      if ((bits & ownAddressFlags) !== 0 || digits.startsWith('ff') || (prefix === 0 && isDropped)) return []
      const network = networks.getOrInsertComputed(
        `${digits}${length}`,
        () => networkOf((digits.match(/.{4}/g) ?? []).join(':'), prefix) ?? '',
      )
      return [{ network, prefix, device: isDropped ? undefined : device, hasGateway: /[^0]/.test(gateway) }]
    },
  )
  return routes.toArray()
}

/** Returns a function that finds the most specific route to an address. */
export function makeRouter(routes: readonly MatchedRoute[]): (address: string) => MatchedRoute | undefined {
  const byNetwork = new Map<string, MatchedRoute>()
  // The kernel prefers the first of several routes to the same network.
  for (const route of routes) byNetwork.getOrInsert(route.network, route)
  const prefixes = uniq(routes.map(({ prefix }) => prefix)).toSorted((one, other) => other - one)
  return address => {
    for (const prefix of prefixes) {
      const found = byNetwork.get(networkOf(address, prefix) ?? '')
      if (found !== undefined) return found
    }
    return undefined
  }
}
