/** Lists the real servers of keepalived.conf for the facts, and groups them by where they are. */

import { isLoopbackAddress } from '@lvs/host/addresses'
import type { VirtualServer } from '@lvs/host/keepalived-conf'
import { uniq } from 'es-toolkit/array'
import type { NetworkFacts } from '../../facts.ts'
import type { ListedServer } from '../facts.ts'

/** Real servers and sorry servers: each address once for each method, with its first virtual server. */
export function listRealServers(virtualServers: readonly VirtualServer[]): ListedServer[] {
  const found = new Map<string, ListedServer>()
  const uses = new Map<string, number>()
  const add = (server: ListedServer) => found.getOrInsert(`${server.method} ${server.address}`, server)
  for (const { name, realServers } of virtualServers) {
    for (const { method, address } of realServers) add({ address, method, of: name })
    const regular = new Set(realServers.flatMap(({ address, weight }) => (weight > 0 ? [address] : [])))
    for (const address of regular) uses.set(address, (uses.get(address) ?? 0) + 1)
  }
  for (const { name, sorryServer } of virtualServers) {
    if (sorryServer !== undefined)
      add({ address: sorryServer.address, method: sorryServer.method, isSorry: true, of: name })
  }
  return [...found.values()].map(server => ({ ...server, uses: uses.get(server.address) ?? 0 }))
}

/**
 * Finds the real servers that are this host itself.
 * @param addresses those of this host
 */
export function findLocalServers(
  servers: readonly ListedServer[],
  addresses: readonly string[],
): Pick<NetworkFacts, 'localServers'> {
  const own = new Set(addresses)
  const local = servers.flatMap(({ address }) =>
    own.has(address) || isLoopbackAddress(address) ? address : [],
  )
  return local.length === 0 ? {} : { localServers: uniq(local) }
}

/**
 * Attaches each unexamined real server to the first examined one with the same route.
 * The check queries the kernel about a few real servers only.
 * @param routeOf returns the same value for addresses with the same route
 */
export function addAlike<Asked extends { readonly address: string }>(
  asked: readonly Asked[],
  others: readonly string[],
  routeOf: (address: string) => unknown,
): (Asked & { readonly alike?: readonly string[] })[] {
  const byRoute = Map.groupBy(asked.length === 0 ? [] : others, address => routeOf(address))
  return asked.map(each => {
    const route = routeOf(each.address)
    const alike = byRoute.get(route)
    byRoute.delete(route)
    return alike === undefined ? each : { ...each, alike }
  })
}
