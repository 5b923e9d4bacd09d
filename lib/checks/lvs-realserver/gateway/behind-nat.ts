import { familyOf, isInSubnet, parseAddress } from '@lvs/host/addresses'
import type { DefaultRoute, Interface } from '@lvs/host/network'
import type { ForwardedService } from '../facts.ts'

/** Returns the NAT services of one address family. A service without a known address counts as IPv4. */
export function listBehindNat(targets: readonly ForwardedService[], family: 4 | 6): ForwardedService[] {
  return targets.filter(
    ({ method, vip = '', rip = vip }) => method === 'NAT' && (parseAddress(rip)?.family ?? 4) === family,
  )
}

/**
 * Selects the addresses that can be the gateway of these services: those in a network of the real server, or link-local ones
 * with IPv6.
 */
export function listUsableGateways(
  gateways: readonly string[],
  served: readonly ForwardedService[],
  family: 4 | 6,
  interfaces: readonly Interface[],
): string[] {
  const rips = new Set(served.flatMap(({ rip }) => rip ?? []))
  const addresses = interfaces.flatMap(link => link.addresses.filter(({ address }) => rips.has(address)))
  const isNear = (gateway: string) =>
    addresses.some(({ address, prefix }) => isInSubnet(gateway, address, prefix))
  return gateways.filter(
    gateway =>
      familyOf(gateway) === family && (rips.size === 0 || /^fe[89ab]/.test(gateway) || isNear(gateway)),
  )
}

/**
 * Returns the next hop of the preferred default route, which is the first of `routes`.
 * Of a multipath route, it prefers a hop that is none of the `gateways`: a part of the responses takes that wrong path.
 */
export function selectNextHop(
  routes: readonly DefaultRoute[],
  gateways: readonly string[],
): DefaultRoute | undefined {
  const hops: DefaultRoute[] = routes.filter(
    ({ metric, isMultipath }) => isMultipath && routes[0]?.isMultipath && metric === routes[0].metric,
  )
  return hops.find(({ gateway = '' }) => !gateways.includes(gateway)) ?? routes[0]
}
