/** Computes what the loss of a subject (one server, or a host with all its servers) does to each pool that has clients. */

import {
  type Balancer,
  hasDetour,
  hasServer,
  isUsable,
  listChosen,
  listServing,
  type Pool,
  type Server,
} from '@lvs/balancers/pools'
import { groupAlike, type NonEmpty, namesOf } from '@lvs/host/data'
import { loseServer, type PlacedPool, type PredictedServiceImpact } from '@lvs/host/simulation'
import type { Cluster } from '#model/cluster.ts'
import { findBrokenCheck } from '../broken.ts'
import { addUpKnown } from '../prediction.ts'
import { listPlaces } from './places.ts'
import { findWebsites, isPartOf, listMemberships, type Membership, type ServerOrHost } from './subjects.ts'

/**
 * Returns the virtual servers of a subject on the director that has the clients.
 * If several directors may have them, it takes the busiest.
 */
export function listActivePlaces(cluster: Cluster, subject: ServerOrHost): PlacedPool[] {
  return groupActivePlaces(cluster, subject).map(([busiest]) => busiest)
}

/** Groups the active places of a subject by virtual server. Without VRRP, several directors have clients of the same one. */
function groupActivePlaces(cluster: Cluster, subject: ServerOrHost): NonEmpty<PlacedPool>[] {
  const active: PlacedPool[] = listPlaces(cluster, subject).filter(({ isActive }) => isActive)
  return groupAlike(active, ({ pool }) => pool.key)
}

/**
 * Returns what the loss of a subject does to each of its services.
 * For IPVS, the simulation knows the schedulers, quorums and connections. For any other balancer, the tree is enough.
 */
export function simulateServerLoss(cluster: Cluster, subject: ServerOrHost): PredictedServiceImpact[] {
  const isGone = isPartOf(subject)
  // Only the pools of a proxy, and those with a database leader, need the tree.
  const memberships: Membership[] = listMemberships(
    cluster,
    subject,
    ({ tree, pool }) =>
      Boolean(tree.balancer.proxy || pool.needs === 'leader') && !cluster.unusedPools.includes(pool.name),
  )
  const play = (place: PlacedPool): PredictedServiceImpact => {
    const loss: PredictedServiceImpact = loseServer(
      place,
      new Set(subject.addresses),
      member => findBrokenCheck(cluster, place.director.name, place.pool.key, member) !== undefined,
    )
    const membership = memberships.find(
      ({ tree, pool }) => tree.director === loss.director && pool.services.includes(loss.key),
    )
    return membership === undefined ? loss : awaitLeader(loss, membership.pool, isGone)
  }
  // If several directors have clients of a virtual server, the first bad outcome counts, and the broken connections add up.
  const ofIpvs = groupActivePlaces(cluster, subject).map(([busiest, ...rest]): PredictedServiceImpact => {
    const first: PredictedServiceImpact = play(busiest)
    const all: PredictedServiceImpact[] = [first, ...rest.map(play)]
    const worst: PredictedServiceImpact = all.find(({ outcome }) => outcome !== 'served') ?? first
    return { ...worst, broken: addUpKnown(all.map(({ broken }) => broken)) }
  })
  const ofProxies = memberships.flatMap(membership =>
    membership.tree.balancer.proxy ? playPool(membership, isGone, cluster) : [],
  )
  return [...ofIpvs, ...ofProxies].map(impact => doubtEtcd(impact, cluster))
}

/**
 * Makes the outcome unknown if at most half of the API servers of Kubernetes remain, because etcd may lose its majority.
 * Each node usually has a member of etcd. With only two nodes, etcd is usually elsewhere.
 */
function doubtEtcd(loss: PredictedServiceImpact, cluster: Cluster): PredictedServiceImpact {
  const { key, outcome, after } = loss
  if (outcome !== 'served' || !cluster.index.findServices(key)[0]?.isKubernetes) return loss
  const { length } = findTreePool(cluster, loss)?.pool.servers.filter(({ isBackup }) => !isBackup) ?? []
  return length > 2 && 2 * after.length <= length ? { ...loss, outcome: 'unknown', cause: 'etcd' } : loss
}

/**
 * Returns the impact on each service of a proxy's pool. `own` are the lost servers, `active` the services whose clients this
 * director has, and `unseen` those whose clients go to a director that has not shown its pools.
 */
function playPool(
  { tree, pool, own, active, unseen }: Membership,
  isGone: (server: Server) => boolean,
  cluster: Cluster,
): PredictedServiceImpact[] {
  if (active.length + unseen.length === 0) return []
  const before: string[] = namesOf(listServing(pool))
  const after: string[] = namesOf(listServing(pool, isGone))
  // The lost servers that the proxy keeps choosing, because they have no health check. `listChosen` includes such servers.
  const wrong: string[] = namesOf(
    listChosen(pool, isGone).filter(server => isGone(server) && server.alive !== 'no'),
  )
  const was = hasServer(pool) === 'no' ? 'no server' : 'served'
  const findOutcome = (): Pick<PredictedServiceImpact, 'outcome' | 'cause' | 'wrong'> & Delay => {
    if (
      // Nothing changes if each lost server is dead already, or is unused and not a backup.
      own.every(({ inUse, whyUnused, alive }) => alive === 'no' || (inUse === 'no' && whyUnused !== 'backup'))
    )
      return { outcome: was }
    if (wrong.length > 0 && pool.servers.some(server => !isGone(server) && isUsable(server)))
      return { outcome: 'some fail', cause: 'no health check', wrong }
    const left = hasServer(pool, isGone)
    if (left === 'yes')
      return { outcome: 'served', ...(listServing(pool).some(isGone) && findDelay(pool, tree.balancer)) }
    // A detour is another pool that gets the clients if this one fails.
    return left === 'no' && !hasDetour(pool, tree, isGone)
      ? { outcome: 'no server' }
      : { outcome: 'unknown', cause: 'unproven' }
  }
  const broken = addUpKnown(own.map(({ connections }) => connections))
  const common = { pool: pool.name, ...findWebsites(tree, pool), director: tree.director, before, after }
  const unknown = { was: 'served', outcome: 'unknown', cause: 'pool unseen' } as const
  const locate = (key: string) => ({ key, vip: cluster.index.findServices(key)[0]?.vip })
  return [
    // The services share the connections of a server, so only the first one counts them.
    ...active.map((key, at) =>
      awaitLeader(
        { ...locate(key), ...common, was, ...findOutcome(), broken: broken && (at === 0 ? broken : 0) },
        pool,
        isGone,
      ),
    ),
    ...unseen.map(key => ({ ...locate(key), ...common, ...unknown })),
  ]
}

type Delay = Pick<PredictedServiceImpact, 'noticed' | 'isTriedAgain'>

/** Returns how long a proxy still sends clients to a dead server. One without health checks keeps retrying it. */
function findDelay({ noticeSeconds }: Pool, { addHealthCheck }: Balancer): Delay {
  if (addHealthCheck === undefined) return { isTriedAgain: true }
  return noticeSeconds === undefined ? {} : { noticed: { least: 0, most: noticeSeconds } }
}

/**
 * Makes the outcome unknown if a pool loses its leader, and with it its last server. `was` is the outcome before the loss.
 * A follower (unused for its `other role`) may become the leader, but only the database decides that.
 */
function awaitLeader(
  loss: PredictedServiceImpact,
  { needs, servers }: Pool,
  isGone: (server: Server) => boolean,
): PredictedServiceImpact {
  const isLost: boolean =
    loss.outcome !== loss.was && (loss.outcome === 'no server' || loss.outcome === 'sorry server')
  const hasFollower: boolean = servers.some(server => server.whyUnused === 'other role' && !isGone(server))
  return needs === 'leader' && isLost && hasFollower ? { ...loss, outcome: 'unknown', cause: 'leader' } : loss
}

/** Returns the balancer and the pool of an impact, or undefined if its director has not shown them. */
export function findTreePool(
  { index }: Cluster,
  { key, director, pool: name = '' }: PredictedServiceImpact,
): { readonly balancer: Balancer; readonly pool: Pool } | undefined {
  const branch = index.findServices(key)[0]?.branches.find(branch => branch.director === director)
  const pool: Pool | undefined = branch?.pools.find(pool => pool.name === name)
  return branch && pool && { balancer: branch.balancer, pool }
}
