/** Judges whether the proxy of a standby would serve what that of the MASTER serves, by comparing their websites and pools. */

import { hasServer, isUsable, listServing, type Pool, type Tree } from '@lvs/balancers/pools'
import { namesOf } from '@lvs/host/data'
import { elsewhere, fix } from '@lvs/host/findings'
import type { PredictedServiceImpact } from '@lvs/host/simulation'
import { joinWords, plural, withVerb } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { Cluster } from '#model/cluster.ts'
import { listMissingWebsites } from '#model/missing-websites.ts'
import { nameService } from '#model/names.ts'
import type { Service } from '#model/parts.ts'
import type { Concern } from '#model/problem.ts'
import { listProxyTrees } from '#model/trees.ts'
import { findProxyGap } from '../gaps.ts'
import { hasMoved, type Move } from '../moves.ts'
import { aboutServices, cannotPredict } from '../sentences.ts'
import { judgeFewer, listLacking } from './judge.ts'
import { type CourseGroup, judgeGroups } from './outcomes.ts'
import { findWebsites, listActive } from './subjects.ts'

/**
 * Reports the websites and servers that the new director lacks.
 * The simulation compares IPVS tables, and `judgeStandbyFaults` reports an empty pool.
 */
export function judgeTakeover(moves: readonly Move[], cluster: Cluster): Concern[] {
  if (listProxyTrees(cluster).length === 0) return []
  const moved = new Map(
    moves.flatMap(move => (hasMoved(move) && !move.doubt ? move.vips.map(vip => [vip, move] as const) : [])),
  )
  const impacts = cluster.services.flatMap(service => {
    const { before: [from] = [], after: [to] = [] } = moved.get(service.vip ?? '') ?? {}
    // Only a program on the directors has no scheduler.
    return from === undefined || to === undefined || service.scheduler !== undefined
      ? []
      : compareTrees(service, from, to, cluster)
  })
  return [
    ...judgeGroups(impacts, ({ outcome }) => outcome === 'missing' && outcome, reportMissing),
    ...judgeGroups(
      impacts,
      impact => impact.after.length > 0 && listLacking(impact).join(),
      group => judgeFewer(group, cluster),
    ),
  ]
}

/**
 * Returns an impact for each pool that has fewer servers on `director` than on `from`, and one for the websites that it lacks.
 */
function compareTrees(
  service: Service,
  from: string,
  director: string,
  { directors }: Cluster,
): PredictedServiceImpact[] {
  const { key, vip, branches } = service
  const common = { key, vip, director, from }
  const treeOfOwner: Tree = branches.find(branch => branch.director === from) ?? { websites: [], pools: [] }
  const poolsOfStandby = new Map(
    branches.find(branch => branch.director === director)?.pools.map(pool => [pool.name, pool]),
  )
  const listNames = (pool: Pool): string[] => namesOf(listServing(pool))
  const smaller = treeOfOwner.pools.flatMap((pool): PredictedServiceImpact | [] => {
    const poolOfStandby: Pool | undefined = poolsOfStandby.get(pool.name)
    // On the owner, a server whose state is unknown does not count: it may not serve there either.
    if (
      // Skip the pool unless the standby has it with fewer servers than are proven to work (`isUsable`) on the owner.
      poolOfStandby === undefined ||
      hasServer(pool) !== 'yes' ||
      listNames(poolOfStandby).length >= listServing(pool).filter(isUsable).length
    )
      return []
    const servers = { before: listNames(pool), after: listNames(poolOfStandby) }
    return { ...common, pool: pool.name, ...findWebsites(treeOfOwner, pool), ...servers, outcome: 'served' }
  })
  const websites: string[] = listMissingWebsites(service, director, directors)
  const missing: PredictedServiceImpact = { ...common, websites, before: [], after: [], outcome: 'missing' }
  return websites.length === 0 ? smaller : [...smaller, missing]
}

function reportMissing(group: CourseGroup): Concern {
  const [{ director, from }] = group
  const websites: string[] = uniq(group.flatMap(impact => impact.websites ?? []))
  const these: string = plural(websites.length, 'this website', 'these websites')
  return {
    rule: 'service-would-be-missing',
    state: 'CRITICAL',
    text: `${director} takes over, but does not serve ${joinWords(websites, 3)}`,
    because: `the proxy on ${from} has ${these}, but that on ${director} does not`,
    actions: [elsewhere(fix(`Add ${these} on ${director}, and reload its proxy`))],
    about: { ...aboutServices(group, director), websites },
  }
}

/** Returns a doubt if a proxy with clients has not shown its pools. Any of its servers may then run on the host that dies. */
export function judgeUnknownPools(cluster: Cluster, host: string): Concern[] {
  return cluster.directors.flatMap(({ name, programs }) =>
    programs.flatMap(program => {
      const keys: string[] = program.hasUnknownPools
        ? program.services.filter(key => listActive(cluster, key).includes(name))
        : []
      const untested = keys
        .flatMap(key => cluster.index.findServices(key))
        .filter(service => !cluster.isVouched(service))
      if (untested.length === 0) return []
      const gap = findProxyGap(name, cluster)
      return cannotPredict(`${program.name} on ${name} has not shown all its pools`, gap?.actions ?? [], {
        text: `it is unknown whether ${withVerb(untested.map(nameService), 'needs', 'need', 3)} a server on ${host}`,
        about: aboutServices(untested, name),
        values: { reason: 'pools unseen', director: name },
        isByDesign: true,
      })
    }),
  )
}
