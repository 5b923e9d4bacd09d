import { addressesOf, networkOf } from '@lvs/host/addresses'
import { type Interface, type MatchedRoute, makeRouter, readRoute, readRoutesFor } from '@lvs/host/network'
import type { Probes } from '@lvs/host/probes'
import { singlePing } from '@lvs/host/requests'
import type { Deadline } from '@lvs/plugin'
import { uniq } from 'es-toolkit/array'
import { isPartOf, type ListedServer, type OffLink } from '../facts.ts'
import { addAlike } from './real-servers.ts'

/** The maximum number of real servers to examine. If a whole network is behind a router, a few of them show it. */
const maxExamined = 8

/**
 * Finds the real servers behind a router. With DR, the kernel sends packets for the VIP to the MAC address of the next hop
 * (ip_vs_dr_xmit() in Linux's ip_vs_xmit.c), and a router sends them back. Real servers in the network of an interface are
 * fine; for the others, the check reads the route.
 */
export async function findOffLink(
  servers: readonly ListedServer[],
  interfaces: readonly Interface[],
  probes: Probes,
  deadline: Deadline,
): Promise<OffLink[]> {
  const addresses = interfaces.flatMap(link => link.addresses)
  const networks = new Set(addresses.map(({ address, prefix }) => networkOf(address, prefix)))
  const prefixes = uniq(addresses.map(({ prefix }) => prefix))
  const isNear = (address: string) => prefixes.some(prefix => networks.has(networkOf(address, prefix)))
  const direct = servers.filter(({ method }) => method === 'DR')
  const far = direct.filter(({ address }) => !isNear(address))
  const routes = await readRoutesFor(addressesOf(direct), probes)
  const suspects = [...findDetours(direct, routes), ...far]
  const asked = await Promise.all(
    suspects.slice(0, maxExamined).map(server => findRouter(server, probes, deadline)),
  )
  const found = asked.flatMap(each => each ?? [])
  const rest = addressesOf(suspects.slice(maxExamined))
  return addAlike(found, rest, makeRouter(routes)).toSorted(
    (one, other) => Number(other.seen) - Number(one.seen),
  )
}

const maxRoutes = 1_000

/** Finds real servers that are in a network of this host, but have a route of their own through a router. */
function findDetours(servers: readonly ListedServer[], routes: readonly MatchedRoute[]): ListedServer[] {
  const near = routes.filter(({ hasGateway, device }) => !hasGateway && device !== undefined)
  // A router of the Internet has too many routes to compare, and hardly any host has such a detour.
  if (routes.length > maxRoutes) return []
  const suspects = routes.filter(
    route => route.hasGateway && near.some(matchedRoute => isPartOf(route, matchedRoute)),
  )
  const findEntry = makeRouter(routes)
  return suspects.length === 0
    ? []
    : servers.filter(({ address }) => suspects.some(suspect => suspect === findEntry(address)))
}

/**
 * Returns the router between this host and a real server, or undefined if there is none.
 * It also returns undefined without a route: the health check then fails, and check_ipvs_drift reports that.
 */
async function findRouter(
  server: ListedServer,
  probes: Probes,
  deadline: Deadline,
): Promise<OffLink | undefined> {
  const route = await readRoute(server.address, probes, deadline)
  if (!route.ok || route.value.gateway === undefined) return undefined
  // With a TTL of 1, a router drops the packet. If the next hop is the real server itself, it answers.
  const request = { ...singlePing(server.address), ttl: 1 }
  const ping = await probes.ping(request, deadline)
  if (ping.ok && ping.value.received > 0) return undefined
  const seen = ping.ok && ping.value.notices.some(({ text }) => /exceeded|hop limit/i.test(text))
  return { address: server.address, of: server.of, gateway: route.value.gateway, seen }
}
