/** The numbers of a cluster, for metrics and pictures. A value that is unknown is absent, never 0. */

import { isUsable, type Server, splitAddress, summarizeServer } from '../../balancers/tree.ts'
import type { Traffic } from '../../parsers/ipvs/statistics.ts'
import type { Cluster } from '../model/cluster.ts'
import type { Branch } from '../model/parts.ts'

export interface Measurements {
  /** For each instance with exactly one MASTER, if a log shows when it took over. The newest one comes first. */
  readonly takeovers: readonly Takeover[]
  /** In the order of the layout. Virtual servers that only a kernel has come last. */
  readonly services: readonly MeasuredService[]
}

/** How an instance got its present MASTER. */
export interface Takeover {
  readonly instance: string
  readonly host: string
  /** Milliseconds since the epoch, on the clock of this host. */
  readonly time: number
  /**
   * `failover`: it took over from another director. `start`: it became MASTER at its start, and no log shows an earlier one.
   * `return`: it became MASTER later, but the other logs show no predecessor at that time.
   * `before the log`: it was already MASTER at this time, where its log begins.
   */
  readonly kind: 'failover' | 'start' | 'return' | 'before the log'
  /** The time differs by some seconds from run to run. */
  readonly isEstimate?: true
}

export interface MeasuredService {
  /** As formatService() writes it. */
  readonly key: string
  /** The time of a request through the VIP; of several, the median. */
  readonly responseSeconds?: number
  /** Whole days until the first certificate of its chains expires; negative if it has expired. */
  readonly certificateDays?: number
  /** One for each director whose IPVS table or proxy is known. Those that get the clients come first. */
  readonly tables: readonly MeasuredTable[]
}

/** A virtual server in the kernel of one director. */
export interface MeasuredTable {
  readonly host: string
  /** This director has the VIP, so it gets the clients. */
  readonly isActive: boolean
  /** Only root can read these counters. */
  readonly traffic?: Traffic
  /** Absent without a sorry server. */
  readonly isSorryActive?: boolean
  readonly servers: readonly MeasuredServer[]
}

export interface MeasuredServer {
  readonly name: string
  readonly address: string
  readonly port: number
  readonly isSorry: boolean
  /** It is in the table with a weight above 0, so it gets new connections. */
  readonly isUp: boolean
  /** Absent if it is not in the table. */
  readonly weight?: number
  /** Absent for a sorry server, and for a real server that is not configured. */
  readonly configuredWeight?: number
  /** Its entries in the table of connections. */
  readonly connections?: number
  /** The established ones among them. */
  readonly activeConnections?: number
  /** All connections since it was added to the table. */
  readonly totalConnections?: number
}

const dayMs = 86_400_000
/** Milliseconds between the ends of a failover on two directors. */
const failoverMs = 15_000
/** A database may need so long to choose its next leader. */
const vacancyMs = 120_000

export function measureCluster(cluster: Cluster): Measurements {
  return { takeovers: listTakeovers(cluster), services: measureServices(cluster) }
}

function listTakeovers({ directors, began, ended, isOneHost }: Cluster): Takeover[] {
  const all = directors.flatMap(director =>
    director.instances.or([]).map(instance => ({ director, ...instance })),
  )
  const takeovers = [...Map.groupBy(all, ({ name }) => name)].flatMap(([instance, own]): Takeover[] => {
    const [master, rival] = own.filter(({ role }) => role === 'MASTER')
    if (master === undefined || rival !== undefined) return []
    const { name: host, clock } = master.director
    // An agent counts back from its own check, at an unknown moment of this run.
    const [middle, margin] = [Math.round((began + ended) / 2), (ended - began) / 2 + failoverMs]
    const ends = own.flatMap(({ past }) => (past?.idle?.isExact ? middle - past.idle.seconds * 1000 : []))
    const handedOver = ends.length === 0 ? undefined : Math.max(...ends)
    const { since, kind = 'before the log' } = master.past?.master ?? {}
    const time = since && Math.round(since - clock.ahead)
    if (time !== undefined && kind !== 'before the log') {
      if (handedOver !== undefined && Math.abs(handedOver - time) < margin)
        return [{ instance, host, time, kind: 'failover' }]
      const idle = own.filter(
        ({ past }) =>
          past?.idle && middle - past.idle.seconds * 1000 <= time - (past.idle.isExact ? vacancyMs : 0),
      )
      const isAlone = !isOneHost && idle.length === directors.length - 1
      return [{ instance, host, time, kind: isAlone && kind === 'failover' ? 'return' : kind }]
    }
    // If the other director has left the role later, a split brain has ended then.
    if (time !== undefined && (handedOver === undefined || handedOver > time))
      return [{ instance, host, time, kind }]
    // Older agents only report when a director has lost the role.
    return handedOver === undefined
      ? []
      : [{ instance, host, time: handedOver, kind: 'failover', isEstimate: true }]
  })
  return takeovers.toSorted((one, other) => other.time - one.time)
}

function measureServices({ services, trees, ended, findDirector }: Cluster): MeasuredService[] {
  const known = new Set(services.map(({ key }) => key))
  const strays = trees.flatMap(({ director, balancer, pools }) =>
    pools.flatMap(pool => {
      const [key = ''] = pool.services
      const isActive: boolean = findDirector(director)?.isActive === true
      return known.has(key) || balancer.proxy
        ? []
        : { key, table: measureTable({ director, balancer, isActive, pools: [pool] }) }
    }),
  )
  const activeFirst = (tables: readonly MeasuredTable[]): MeasuredTable[] =>
    tables.toSorted((one, other) => Number(other.isActive) - Number(one.isActive))
  return [
    ...services.map(({ key, responseSeconds, certificateEnd, branches }) => ({
      key,
      responseSeconds,
      certificateDays: certificateEnd && Math.floor((certificateEnd - ended) / dayMs),
      tables: activeFirst(branches.filter(({ pools }) => pools.length > 0).map(measureTable)),
    })),
    ...[...Map.groupBy(strays, ({ key }) => key)].map(([key, same]) => ({
      key,
      tables: activeFirst(same.map(({ table }) => table)),
    })),
  ]
}

function measureTable({ director, balancer, isActive, pools }: Omit<Branch, 'websites'>): MeasuredTable {
  const all: Server[] = pools.flatMap(({ servers }) => servers)
  // A backup of a proxy can serve as well as the others, but a sorry server only apologises.
  const isSorry = ({ isBackup }: Server): boolean => isBackup === true && balancer.proxy === undefined
  const measured = new Map<string, MeasuredServer>()
  for (const server of all) {
    const { name, weight, configuredWeight, entries, connections, total } = server
    if (balancer.proxy && summarizeServer(server) === 'unknown') continue
    const { host: address = server.address, port = 0 } = splitAddress(server.address)
    const isUp: boolean = balancer.proxy ? isUsable(server) : server.inUse === 'yes'
    const numbers = {
      weight,
      connections: balancer.proxy ? connections : entries,
      activeConnections: connections,
      totalConnections: total,
    }
    const id: string = balancer.proxy ? name : server.address
    const twin: MeasuredServer | undefined = measured.get(id)
    // A sorry server may share its entry with a real server.
    if (twin === undefined || balancer.proxy)
      measured.set(id, { name, address, port, isSorry: isSorry(server), isUp, configuredWeight, ...numbers })
    else if (weight !== undefined) measured.set(id, { ...twin, ...numbers })
  }
  const sorry: Server | undefined = all.find(isSorry)
  return {
    host: director,
    isActive,
    isSorryActive: sorry && sorry.inUse === 'yes',
    traffic: pools[0]?.traffic,
    servers: [...measured.values()],
  }
}
