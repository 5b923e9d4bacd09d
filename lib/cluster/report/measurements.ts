/** Derives the server tables of a cluster, for metrics and pictures. A value that is unknown is absent, never 0. */

import { isUsable, type Pool, type Server, summarizeServer } from '@lvs/balancers/pools'
import { groupAlike, keysOf, orderBy, uniqueBy } from '@lvs/host/data'
import type { Cluster } from '#model/cluster.ts'
import type { ServiceBranch } from '#model/parts.ts'

/** The servers of all pools of one service on one director, each once. */
export interface ServiceTable extends Pick<ServiceBranch, 'director' | 'isActive'>, Pick<Pool, 'forwarded'> {
  /** The service, as `formatService` writes it. */
  readonly service: string
  /** True if the sorry server gets clients. Absent without a sorry server. */
  readonly isSorryActive?: boolean
  readonly servers: readonly ServerMeasurement[]
}

/** A server in the table of a service. Behind a proxy, its `entries` are its connections. */
export interface ServerMeasurement extends Server {
  readonly isSorry: boolean
  /** True if the server is in the table with a weight above 0, so that it gets new connections. */
  readonly isUp: boolean
}

/** The most milliseconds between the log entries of one failover on two directors. */
export const failoverMs = 15_000

/**
 * Returns the table of each service on each director: in the order of the layout, and the director with the clients first.
 * Virtual servers that only a kernel has come last.
 */
export function listTables({ services, trees, findDirector }: Cluster): ServiceTable[] {
  const keys = new Set(keysOf(services))
  const configured = services.map(({ key, branches }) =>
    branches.flatMap(branch => (branch.pools.length > 0 ? makeTable(key, branch) : [])),
  )
  const strays = trees.flatMap(tree =>
    tree.pools.flatMap(pool => {
      const [key = ''] = pool.services
      const isActive: boolean = findDirector(tree.director)?.isActive === true
      return keys.has(key) || tree.balancer.proxy ? [] : makeTable(key, { ...tree, isActive, pools: [pool] })
    }),
  )
  return [...configured, ...groupAlike(strays, ({ service }) => service)].flatMap(same =>
    same.toSorted(orderBy(each => !each.isActive)),
  )
}

/**
 * Builds the table of one service on one director. `balancer.proxy` is set for HAProxy and nginx.
 * In IPVS, a backup is a sorry server.
 */
function makeTable(service: string, { director, balancer, isActive, pools }: ServiceBranch): ServiceTable {
  const all: Server[] = pools.flatMap(({ servers }) => servers)
  const servers: ServerMeasurement[] = balancer.proxy ? listBackends(all) : listRealServers(all)
  const sorry: Server | undefined = balancer.proxy ? undefined : all.find(({ isBackup }) => isBackup)
  const isSorryActive: boolean | undefined = sorry && sorry.inUse === 'yes'
  return { service, director, isActive, isSorryActive, forwarded: pools[0]?.forwarded, servers }
}

/** Lists the backends of a proxy. A backup does not count as a sorry server, because it can serve as well as the others. */
function listBackends(all: readonly Server[]): ServerMeasurement[] {
  const known = all
    .filter(server => summarizeServer(server) !== 'unknown')
    .map(server => ({ ...server, entries: server.connections, isSorry: false, isUp: isUsable(server) }))
  return uniqueBy(known, each => each.name)
}

/**
 * Lists the real servers, one for each address. A sorry server may share its entry with a real server.
 * The numbers then come from the last one with a `weight`.
 */
function listRealServers(all: readonly Server[]): ServerMeasurement[] {
  return groupAlike(all, ({ address }) => address).map(same => {
    const [first] = same
    const { weight, entries, connections, total } = same.findLast(each => each.weight !== undefined) ?? first
    const numbers = { weight, entries, connections, total }
    return { ...first, ...numbers, isSorry: first.isBackup === true, isUp: first.inUse === 'yes' }
  })
}
