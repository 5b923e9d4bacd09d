/** nginx makes a server of each address of a name, and its error log only has the addresses. */

import { type Deadline, withinSeconds } from '@lvs/plugin'
import { parseAddress } from '#core/address.ts'
import { formatEndpoint } from '#core/endpoint.ts'
import { limits } from '#core/limits.ts'
import type { Probes } from '#probe/probes.ts'
import type { ConfiguredPool, ListedServer } from '../proxy/proxy.ts'
import { isPaused, splitAddress } from '../tree.ts'

const resolveSeconds: number = 2
const maxAddresses: number = 16

/** The addresses with their port, by the name with its port. */
export type Resolved = ReadonlyMap<string, readonly string[]>

/** Only IPv4 counts, because an address of IPv6 beside it usually belongs to the same server. */
export async function resolveServers(
  pools: readonly ConfiguredPool[],
  probes: Probes,
  deadline: Deadline,
): Promise<Resolved> {
  const written = new Set(
    pools.flatMap(({ servers }) => servers.flatMap(each => (isPaused(each) ? [] : each.address))),
  )
  const named = [...written].flatMap(address => {
    const { host, port } = splitAddress(address)
    return host === undefined || port === undefined || parseAddress(host) !== undefined
      ? []
      : { address, host, port }
  })
  if (named.length === 0) return new Map()
  const soon: Deadline = withinSeconds(resolveSeconds, deadline)
  const entries = named.slice(0, limits.askedBackEnds).map(async ({ address, host, port }) => {
    const found = await probes.resolve(host, 4, soon)
    const all: string[] = found.ok ? [...new Set(found.value)].toSorted().slice(0, maxAddresses) : []
    return [address, all.map(each => formatEndpoint(each, port))] as const
  })
  return new Map(await Promise.all(entries))
}

/** A name with one address keeps its name. */
export function splitByAddress(pool: ConfiguredPool, resolved: Resolved): ConfiguredPool {
  const split = (server: ListedServer): ListedServer[] => {
    const all: readonly string[] = resolved.get(server.address) ?? []
    const ofName: string | undefined = splitAddress(server.address).host
    return all.length < 2 ? [server] : all.map(address => ({ ...server, name: address, address, ofName }))
  }
  return { ...pool, servers: pool.servers.flatMap(split) }
}
