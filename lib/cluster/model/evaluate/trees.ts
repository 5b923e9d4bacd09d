/**
 * Judges the pools of each balancer. It runs the judges of the single checks again, with what only the whole cluster knows:
 * who has the VIP, the downtimes, and the pools of the other directors.
 */

import {
  hasServer,
  listPoolNames,
  matchesName,
  type Pool,
  type Website,
  type WebsiteRoute,
} from '@lvs/balancers/pools'
import { showsUse } from '@lvs/balancers/proxy'
import { judgeLeaders, judgePools, type PoolContext } from '@lvs/checks/rules'
import { namesOf } from '@lvs/host/data'
import type { Finding } from '#rules/findings.ts'
import type { PageRequest } from '#wire/layout.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import type { Facts } from '../facts.ts'
import type { ClusterParts, DirectorTree } from '../parts.ts'
import type { Problem } from '../problem.ts'
import { listActiveServices, listHeldSockets } from '../traffic.ts'
import { groupByService } from '../trees.ts'
import { hasUnseenVipOwner } from '../vips.ts'
import { judgeLostEntries } from './other-servers.ts'
import { reportAs } from './report-as.ts'

/** Returns the problems of each tree: the pools of one balancer on one director. `balancer.proxy` is absent for IPVS. */
export function judgeTrees(facts: Facts): Problem[] {
  return facts.trees.flatMap(tree => {
    const { director, balancer } = tree
    const lost: Finding[] = balancer.proxy ? [] : judgeLostEntries(director, facts)
    return [
      ...reportAs('check_lvs_realserver', director, judgeTree(tree, facts.snapshot, facts), facts),
      ...reportAs('check_ipvs_drift', director, lost, facts),
    ]
  })
}

function judgeTree(tree: DirectorTree, snapshot: Snapshot, parts: ClusterParts): Finding[] {
  const { director, balancer } = tree
  if (balancer.proxy !== undefined) {
    const { empty, others } = judgePools(tree, balancer, makePoolContext(tree, snapshot, parts))
    return [...empty, ...others]
  }
  // For IPVS, only several database leaders in one pool are judged here. check_ipvs_drift reports dead real servers.
  return judgeLeaders(tree.pools, balancer, { held: new Set(listActiveServices(director, parts)) })
}

/**
 * Returns what the judge of pools needs beside the tree. `held` are the services whose VIP this director has.
 * `isLostEverywhere`: the fault is not specific to a standby, because the VIP owner has it too, or its agent is silent.
 * `mayBeAsked`: a test request through the VIP may reach the pool.
 */
function makePoolContext(
  tree: DirectorTree,
  { usedPools = [], unusedPools, planned }: Snapshot,
  parts: ClusterParts,
): PoolContext {
  const { trees, findVip, index } = parts
  // The pools that have no server on the director with their VIP.
  const lost = new Set(
    trees.flatMap(({ director, pools }) => {
      const held = new Set(listHeldSockets(director, parts))
      return pools.flatMap(pool =>
        pool.services.some(key => held.has(key)) && hasServer(pool) === 'no' ? pool.name : [],
      )
    }),
  )
  const isUnseen = (key: string): boolean =>
    index.findServices(key).some(({ vip }) => hasUnseenVipOwner(findVip(vip)))
  const asked = new Set(
    [...groupByService(tree.websites)].flatMap(([key, websites]) =>
      listPoolsReachedBy(websites, index.findServices(key)[0]?.request),
    ),
  )
  return {
    held: new Set(listHeldSockets(tree.director, parts)),
    unused: new Set(unusedPools),
    used: new Set([...usedPools, ...trees.flatMap(({ pools }) => namesOf(pools.filter(showsUse)))]),
    isLostEverywhere: ({ name, services }) => lost.has(name) || services.some(isUnseen),
    findDowntime: pool => findDowntime(pool, tree, new Set(planned), parts),
    mayBeAsked: ({ name }) => asked.has(name),
  }
}

/** Returns whether a downtime covers a pool: `website` if it names the pool or all its websites, `servers` if all its servers. */
function findDowntime(
  pool: Pool,
  { websites, pools }: DirectorTree,
  planned: ReadonlySet<string | undefined>,
  { findDirector }: ClusterParts,
): 'website' | 'servers' | undefined {
  if (planned.size === 0) return undefined
  // A host may have the name of a pool. A downtime with that name is then meant for the host.
  const isHost = (): boolean =>
    findDirector(pool.name) !== undefined ||
    pools.some(({ servers }) => servers.some(({ name, host }) => name === pool.name || host === pool.name))
  const own: Website[] = websites.filter(({ routes }) => routes.some(route => route.pool === pool.name))
  const isNamed: boolean = own.length > 0 && own.every(({ names }) => names.some(name => planned.has(name)))
  if (isNamed || (planned.has(pool.name) && !isHost())) return 'website'
  const { servers } = pool
  return servers.length > 0 && servers.every(({ name, host }) => planned.has(name) || planned.has(host))
    ? 'servers'
    : undefined
}

/**
 * Returns the pools that this request may reach: those of the website with its host name, or else of the default one.
 * `websites` are those of its service. `request` is undefined if it does not use HTTP, and may then reach any pool.
 */
export function listPoolsReachedBy(websites: readonly Website[], request: PageRequest | undefined): string[] {
  if (request === undefined) return listPoolNames(websites)
  const host: string = request.host?.toLowerCase().replace(/:\d+$/, '') ?? ''
  const named: Website[] = websites.filter(({ names }) => names.some(name => matchesName(name, host)))
  const reached: Website[] =
    named.length > 0 ? named : websites.filter(website => website.names.length === 0 || website.isDefault)
  const isOnPath = ({ path = '' }: WebsiteRoute): boolean => request.path.startsWith(path)
  return listPoolNames(reached.map(({ routes }) => ({ routes: routes.filter(isOnPath) })))
}
