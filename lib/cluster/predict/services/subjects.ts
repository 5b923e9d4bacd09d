/**
 * Lists the subjects: the servers and hosts behind the directors that can die or be stopped. Finds the pools that contain them.
 */

import {
  listPoolNames,
  nameWebsites,
  type Pool,
  type Server,
  type Tree,
  type Website,
} from '@lvs/balancers/pools'
import { groupAlike, hasNamed, namesOf } from '@lvs/host/data'
import { indexVipOwners, type PredictedServiceImpact, type SimulatedCluster } from '@lvs/host/simulation'
import { uniq } from 'es-toolkit/array'
import type { Cluster } from '#model/cluster.ts'
import type { ClusterRealServer, DirectorTree } from '#model/parts.ts'
import { listProxyTrees } from '#model/trees.ts'
import { listAllHosts } from '#wire/all-hosts.ts'
import { findLeaders } from '../moves.ts'

/** A host with all servers on it, or one server by its name. Only a real server has addresses and an agent. */
export interface ServerOrHost
  extends Pick<ClusterRealServer, 'name' | 'addresses'>,
    Partial<Pick<ClusterRealServer, 'listens' | 'binding' | 'hasVipsElsewhere'>> {
  /** The name of the director that is the same host, if that name differs. */
  readonly host?: string
}

/** A pool of one director, with the servers of a subject in it. */
export interface Membership {
  readonly tree: DirectorTree
  readonly pool: Pool
  readonly own: readonly Server[]
  /** The services of the pool whose clients this director has. */
  readonly active: readonly string[]
  /** The services of the pool whose clients go to a director that has not shown its tree. */
  readonly unseen: readonly string[]
}

type Entry = Pick<Membership, 'tree' | 'pool'> & { readonly server: Server }

/** Caches the result of `indexEntries`, because each simulated failure needs it. */
const knownEntries = new WeakMap<Cluster['trees'], ReadonlyMap<string | undefined, readonly Entry[]>>()
const knownWebsites = new WeakMap<Tree['websites'], ReadonlyMap<string, readonly Website[]>>()
const knownVipOwners = new WeakMap<SimulatedCluster, ReturnType<typeof indexVipOwners>>()

/** Indexes the servers of all pools by their names, and by those of their hosts. */
function indexEntries({ trees }: Cluster): ReadonlyMap<string | undefined, readonly Entry[]> {
  return knownEntries.getOrInsertComputed(trees, () => {
    const entries = new Map<string | undefined, Entry[]>()
    for (const tree of trees)
      for (const pool of tree.pools)
        for (const server of pool.servers)
          for (const name of new Set([server.name, server.host]))
            entries.getOrInsertComputed(name, () => []).push({ tree, pool, server })
    return entries
  })
}

/** Lists each real server, each other server, and each other host that carries several of them. Directors are not included. */
export function listSubjects(cluster: Cluster): ServerOrHost[] {
  const directorsAndRealServers = new Set<string | undefined>(namesOf(listAllHosts(cluster)))
  const servers = listProxyTrees(cluster).flatMap(({ pools }) => pools.flatMap(pool => pool.servers))
  const hostsWithSeveral = [...Map.groupBy(servers, ({ host }) => host)].flatMap(([host = '', same]) =>
    new Set(namesOf(same)).size > 1 ? host : [],
  )
  const others = new Set([...namesOf(servers), ...hostsWithSeveral]).difference(directorsAndRealServers)
  return [...cluster.realServers, ...[...others].map(name => ({ name, addresses: [] }))]
}

/**
 * Finds the server or host behind a proxy that a word names, by its name or by an address.
 * The result is the host if the word is the name of one with several servers. Otherwise it is the first server that matches.
 */
export function findSubject(word: string, cluster: Cluster): ServerOrHost | undefined {
  const entries = indexEntries(cluster)
  const own: readonly Entry[] =
    entries.get(word) ?? [...entries.values()].flat().filter(({ server }) => server.address === word)
  const [first, second] = new Set(own.flatMap(({ tree, server }) => (tree.balancer.proxy ? server.name : [])))
  if (first === undefined) return undefined
  return { name: second === undefined || !entries.has(word) ? first : word, addresses: [] }
}

/** Returns a predicate for the servers of a pool that are this subject, or run on it. */
export function isPartOf({ name, host = name }: ServerOrHost): (server: Server) => boolean {
  return server => server.name === name || server.host === host
}

/** Returns the directors that have the clients of a service in the situation of the cluster. Empty if that is unknown. */
export function listActive(cluster: Cluster, key: string): string[] {
  const { find } = knownVipOwners.getOrInsertComputed(cluster.situation, indexVipOwners)
  const anchor = findLeaders(cluster).get(key) ?? cluster.index.findServices(key)[0]?.vip
  return namesOf(find(anchor ?? ''))
}

/**
 * Returns the pools that contain a subject, on all directors whose keepalived may run. `isSelected` filters the entries.
 * The pool of another director only counts if it stands in for that of a VIP owner that has not shown its pools (`unseen`).
 */
export function listMemberships(
  cluster: Cluster,
  subject: ServerOrHost,
  isSelected: (entry: Entry) => boolean = () => true,
): Membership[] {
  const entries = indexEntries(cluster)
  const { alive } = knownVipOwners.getOrInsertComputed(cluster.situation, indexVipOwners)
  const isRunning = (director: string): boolean => hasNamed(alive, director)
  const all = uniq([subject.name, subject.host ?? subject.name]).flatMap(name => entries.get(name) ?? [])
  const isOwn = isPartOf(subject)
  return groupAlike(all.filter(isSelected), ({ pool }) => pool).flatMap(
    ([{ tree, pool }]): Membership | [] => {
      // A service counts on one director only: its VIP owner, or else the first one that has shown its pools.
      const findRole = (key: string): 'active' | 'unseen' | 'idle' => {
        const vipOwners: string[] = listActive(cluster, key)
        const shown: string[] = cluster.index
          .findServices(key)[0]
          ?.branches.map(({ director }) => director) ?? [tree.director]
        if (vipOwners.length === 0) return shown.find(isRunning) === tree.director ? 'active' : 'idle'
        if (vipOwners[0] === tree.director) return 'active'
        return !shown.includes(vipOwners[0] ?? '') && shown[0] === tree.director ? 'unseen' : 'idle'
      }
      const { active = [], unseen = [] } = Object.groupBy(pool.services, findRole)
      const servers: Server[] = pool.servers.filter(isOwn)
      return servers.length > 0 && (isRunning(tree.director) || unseen.length > 0)
        ? { tree, pool, own: servers, active, unseen }
        : []
    },
  )
}

/** Returns the websites that lead to a pool. The key is absent if none has a name. */
export function findWebsites({ websites }: Tree, { name }: Pool): Pick<PredictedServiceImpact, 'websites'> {
  const own = knownWebsites.getOrInsertComputed(websites, groupByPool).get(name)
  const names: string[] = nameWebsites(own ?? [], new Set([name]))
  return names.length > 0 ? { websites: names } : {}
}

function groupByPool(websites: readonly Website[]): Map<string, Website[]> {
  const groups = new Map<string, Website[]>()
  for (const website of websites)
    for (const pool of listPoolNames([website])) groups.getOrInsertComputed(pool, () => []).push(website)
  return groups
}
