/**
 * Combines what the databases, their leaders and Patroni show about each replica. It does no I/O.
 * The leader is the primary of a database. A pool is a list of backends of HAProxy or nginx on a director.
 */

import { isPaused, type Pool, type Server, splitAddress } from '@lvs/balancers/pools'
import type { DatabaseResult } from '@lvs/checks/facts'
import { formatEndpoint, parseAddress } from '@lvs/host/addresses'
import { groupAlike, namesOf, undefinedIfEmpty } from '@lvs/host/data'
import type { Replication } from '@lvs/host/requests'
import { AddressIndex } from '#load/plan/address-index.ts'
import { listPools, listPrograms } from '#wire/list-programs.ts'
import { identifyReplica, isCurrent, isWaitingReplica } from '#wire/occurrence-times.ts'
import type { Occurrences } from '#wire/occurrences.ts'
import type { Replica } from '#wire/replication.ts'
import type { Snapshot } from '#wire/snapshot.ts'

type ReplicaSources = Pick<Snapshot, 'layout' | 'reports' | 'views' | 'direct'>
type ServerReplica = Omit<Replica, 'service' | 'protocol'>

/**
 * Returns the replicas of the cluster. Most servers do not show since when they have not replicated. So for one that is
 * interrupted or starting (`isWaitingReplica`), that time comes from the occurrences that the monitoring host has saved.
 */
export function findReplicas(
  seen: ReplicaSources,
  occurrences: Occurrences | undefined,
  now: number,
): Replica[] | undefined {
  const earlier = occurrences?.list.filter(each => each.kind === 'replica' && isCurrent(each, now))
  const replicas = listReplicas(seen).map((replica): Replica => {
    if (!isWaitingReplica(replica)) return replica
    const { first = now } = earlier?.find(({ subject }) => subject === identifyReplica(replica)) ?? {}
    return { ...replica, seconds: Math.max(replica.seconds ?? 0, Math.floor((now - first) / 1000)) }
  })
  return undefinedIfEmpty(replicas)
}

/**
 * Lists the replicas of each service. Of several sources for one replica, the first one that knows its state counts:
 * 1. the test request to the own address of a director (`direct`), if the database runs there
 * 2. the test request to a server (a result with `address`; the one without is that of the VIP)
 * 3. Patroni (`server.replication`), in a pool whose health check selects the leader
 * 4. the list of replicas that the leader has sent through the VIP
 */
export function listReplicas({ layout, reports, views, direct = [] }: ReplicaSources): Replica[] {
  const databaseReports = reports.filter(({ observed }) => observed?.databases?.length)
  const programs = listPrograms(views)
  const hasPatroni: boolean = programs.some(({ pools }) =>
    pools.some(({ servers }) => servers.some(server => server.replication)),
  )
  if (databaseReports.length === 0 && !hasPatroni) return []
  const index = new AddressIndex(layout)
  const allPools: Pool[] = listPools(views)
  return layout.services.flatMap(({ key: service, scheduler }) => {
    const results: DatabaseResult[] = databaseReports.flatMap(each =>
      index.serviceOf(each)?.key === service ? (each.observed?.databases ?? []) : [],
    )
    const atVip: DatabaseResult | undefined = results.find(({ address }) => address === undefined)
    const pools: Pool[] = allPools.filter(({ services }) => services.includes(service))
    const servers: Server[] = pools.flatMap(pool => pool.servers)
    const ofServers = results.flatMap(({ address, port, ...result }): ServerReplica | [] => {
      const server = servers.find(server => address && server.address === formatEndpoint(address, port ?? 0))
      // A desynced Galera node and a server that its pool keeps in reserve count too, although they may be writable.
      const isReplica: boolean =
        result.isReadOnly === true ||
        result.replication?.isDesynced ||
        (server !== undefined && isLiveSpare(server))
      return address && isReplica ? readSelfReport(server?.name ?? index.nameOf(address), result) : []
    })
    // With several pools, it is unknown which leader has answered.
    const hasOnePool: boolean = new Set(namesOf(pools)).size === 1
    // Without IPVS (no scheduler) and without a proxy, the database runs on the directors themselves.
    const hasOwnDatabases: boolean = scheduler === undefined && pools.length === 0
    const ofDirectors = direct.flatMap(({ key, host, database }) =>
      key === service && hasOwnDatabases && database && runsOnDirector(database, host, key, views)
        ? readSelfReport(host, database)
        : [],
    )
    // The best source comes first.
    const all: ServerReplica[] = [
      ...ofDirectors.map(replica => ({ ...replica, isOnDirector: true as const })),
      ...ofServers,
      ...pools.filter(({ needs }) => needs === 'leader').flatMap(listOfPatroni),
      ...(atVip && hasOnePool ? pools.flatMap(pool => listOfLeader(pool, atVip)) : []),
    ]
    const protocol: string = results[0]?.protocol ?? 'postgresql'
    return groupAlike(all, ({ name }) => name).flatMap(same => {
      const best: ServerReplica | undefined = same.find(({ state }) => state !== 'unknown') ?? same[0]
      return best === undefined ? [] : { ...best, service, protocol }
    })
  })
}

/**
 * True if the database that has responded runs on this director: the program at its port is a database or unknown, or the
 * response is read-only. Another program, such as ProxySQL, may lead to the primary on any host.
 */
function runsOnDirector(
  { isReadOnly }: DatabaseResult,
  director: string,
  key: string,
  views: ReplicaSources['views'],
): boolean {
  const { programs = [] } = views.find(({ host }) => host === director) ?? {}
  const program = programs.find(({ services }) => services.includes(key))
  return (
    isReadOnly ||
    program === undefined ||
    /mysqld|mariadb|postgres|postmaster|redis|valkey/i.test(program.name)
  )
}

/**
 * Returns the replication state that a database reports about itself, or else `unknown` with a reason.
 * `no source`: it is writable and shows no primary. `hidden`: why it shows no state, such as a missing privilege.
 */
function readSelfReport(name: string, { replication, hidden, isReadOnly }: DatabaseResult): ServerReplica {
  const reason = isReadOnly === false ? 'no source' : hidden
  return { ...(replication ?? { state: 'unknown', reason }), name }
}

/** True for a live server that its pool does not use, because it has another role or is a backup. */
function isLiveSpare({ whyUnused, alive }: Server): boolean {
  return (whyUnused === 'other role' || whyUnused === 'backup') && alive === 'yes'
}

/** Returns the states that Patroni reports, except for servers that are dead, in maintenance or draining (`isPaused`). */
function listOfPatroni({ servers }: Pool): ServerReplica[] {
  return servers.flatMap(server =>
    server.replication && server.alive !== 'no' && !isPaused(server)
      ? { ...server.replication, name: server.name }
      : [],
  )
}

/**
 * Returns the state of each replica as the primary sees it. The VIP leads to the primary, which lists its connected replicas.
 * Returns nothing if the VIP has led to a replica: the response is read-only, or the pool selects followers.
 */
function listOfLeader(pool: Pool, { replicas, hidden, isReadOnly }: DatabaseResult): ServerReplica[] {
  if (isReadOnly || pool.needs === 'follower') return []
  const hostOf = ({ address }: Server): string => parseAddress(splitAddress(address).host ?? '')?.text ?? ''
  const hosts = new Set(pool.servers.map(hostOf))
  // A replica may connect from another address than the proxy uses. So an absence only counts if all listed ones are known.
  const knowsAll: boolean = replicas?.every(({ address }) => address && hosts.has(address)) === true
  // The primary lists addresses without ports, so it cannot tell two servers on one host apart.
  const isAloneOnHost = (server: Server): boolean =>
    !pool.servers.some(each => each !== server && hostOf(each) === hostOf(server))
  const find = (server: Server) => replicas?.find(({ address }) => address && address === hostOf(server))
  return pool.servers.filter(isLiveSpare).map((server): ServerReplica => {
    const { name, whyUnused } = server
    if (!isAloneOnHost(server)) return { name, state: 'unknown', reason: hidden }
    const { state, reason, seconds }: Partial<Replication> = find(server) ?? {}
    if (state !== undefined) return { name, state, reason, seconds }
    // A backup may be another cache instead of a replica.
    const isProven: boolean = knowsAll && whyUnused === 'other role'
    if (isProven) return { name, state: 'interrupted', reason: 'not at leader' }
    return { name, state: 'unknown', reason: hidden }
  })
}
