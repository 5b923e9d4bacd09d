/** Judges each tree once, with what only the whole cluster knows. */
import {
  hasServer,
  listPoolNames,
  matchesName,
  type Pool,
  type Route,
  showsUse,
  type Website,
} from '../../../balancers/tree.ts'
import type { Circumstances } from '../../../checks/lvs-realserver/proxy/judge/circumstances.ts'
import { judgeLeaders, judgePools } from '../../../checks/lvs-realserver/proxy/judge/pools.ts'
import { type Finding, group, override } from '../../../core/finding.ts'
import { toOwnReport } from '../../agent/summarize.ts'
import { hasTrait } from '../../rules/rule-index.ts'
import type { Report } from '../../wire/answer.ts'
import type { PageRequest } from '../../wire/layout.ts'
import type { Snapshot } from '../../wire/look.ts'
import type { OwnTree, Parts } from '../parts.ts'
import { groupByService, listProxyTrees } from '../trees.ts'
import { hasUnseenHolder } from '../vips.ts'
import { judgeLostEntries } from './other-servers.ts'

/** An agent has judged its pools alone. That only counts if its answer had no room for the tree. */
export function judgeTrees(snapshot: Snapshot, parts: Parts): Report[] {
  const withTree = new Set(listProxyTrees(parts).map(({ director }) => director))
  const others = snapshot.reports.map(report =>
    withTree.has(report.host)
      ? { ...report, problems: report.problems.filter(({ rule }) => !hasTrait(rule, 'of back end')) }
      : report,
  )
  const own = parts.trees.flatMap(tree => {
    const { director, balancer } = tree
    const lost: Finding[] = balancer.proxy ? [] : judgeLostEntries(director, snapshot, parts)
    return [
      ...reportAs('check_lvs_realserver', director, judgeTree(tree, snapshot, parts), snapshot),
      ...reportAs('check_ipvs_drift', director, lost, snapshot),
    ]
  })
  return [...others, ...own]
}

/** The findings get the states that the user has set for this check. */
function reportAs(
  check: string,
  host: string,
  findings: readonly Finding[],
  { reports }: Snapshot,
): Report[] {
  if (findings.length === 0) return []
  const given = reports.flatMap(each =>
    each.host === host && each.check === check ? (each.states ?? []) : [],
  )
  const states = new Map(given.map(({ rule, state }) => [rule, state]))
  return [{ ...toOwnReport(host, override(group('', findings), states)), check }]
}

function judgeTree(tree: OwnTree, snapshot: Snapshot, parts: Parts): Finding[] {
  const { director, balancer } = tree
  if (balancer.proxy !== undefined) {
    const { empty, others } = judgePools(tree, balancer, findCircumstances(tree, snapshot, parts))
    return [...empty, ...others]
  }
  // check_ipvs_drift reports the real servers that are down, with the result of their health checks.
  const held = parts.services.flatMap(({ key, branches }) =>
    branches.some(each => each.director === director && each.isActive) ? key : [],
  )
  return judgeLeaders(tree.pools, balancer, { held: new Set(held) })
}

function findCircumstances(
  tree: OwnTree,
  { usedPools = [], unusedPools, planned }: Snapshot,
  parts: Parts,
): Circumstances {
  const { trees, findDirector, findVip, index } = parts
  const listHeld = (director: string): string[] =>
    findDirector(director)?.sockets.flatMap(({ key, isHeld }) => (isHeld ? key : [])) ?? []
  const lost = new Set(
    trees.flatMap(({ director, pools }) => {
      const held = new Set(listHeld(director))
      return pools.flatMap(pool =>
        pool.services.some(key => held.has(key)) && hasServer(pool) === 'no' ? pool.name : [],
      )
    }),
  )
  const isUnseen = (key: string): boolean =>
    index.findServices(key).some(({ vip }) => hasUnseenHolder(findVip(vip)))
  const asked = new Set(
    [...groupByService(tree.websites)].flatMap(([key, websites]) =>
      listAskedPools(websites, index.findServices(key)[0]?.request),
    ),
  )
  return {
    held: new Set(listHeld(tree.director)),
    unused: new Set(unusedPools),
    used: new Set([
      ...usedPools,
      ...trees.flatMap(({ pools }) => pools.filter(showsUse).map(({ name }) => name)),
    ]),
    isLostEverywhere: ({ name, services }) => lost.has(name) || services.some(isUnseen),
    findDowntime: pool => findDowntime(pool, tree, new Set(planned), parts),
    mayBeAsked: ({ name }) => asked.has(name),
  }
}

function findDowntime(
  pool: Pool,
  { websites, pools }: OwnTree,
  planned: ReadonlySet<string | undefined>,
  { findDirector }: Parts,
): 'website' | 'servers' | undefined {
  if (planned.size === 0) return undefined
  // A host may have the name of a pool.
  const isHost = (): boolean =>
    findDirector(pool.name) !== undefined ||
    pools.some(({ servers }) => servers.some(({ name, host }) => name === pool.name || host === pool.name))
  const own: Website[] = websites.filter(({ routes }) => routes.some(each => each.pool === pool.name))
  const isNamed: boolean = own.length > 0 && own.every(({ names }) => names.some(name => planned.has(name)))
  if (isNamed || (planned.has(pool.name) && !isHost())) return 'website'
  const { servers } = pool
  return servers.length > 0 && servers.every(({ name, host }) => planned.has(name) || planned.has(host))
    ? 'servers'
    : undefined
}

/** The pools that this request may reach. @param websites those of its service */
export function listAskedPools(websites: readonly Website[], request: PageRequest | undefined): string[] {
  if (request === undefined) return listPoolNames(websites)
  const host: string = request.host?.toLowerCase().replace(/:\d+$/, '') ?? ''
  const named: Website[] = websites.filter(({ names }) => names.some(name => matchesName(name, host)))
  const reached: Website[] =
    named.length > 0 ? named : websites.filter(each => each.names.length === 0 || each.isDefault)
  const isOnWay = ({ path = '' }: Route): boolean => request.path.startsWith(path)
  return listPoolNames(reached.map(({ routes }) => ({ routes: routes.filter(isOnWay) })))
}
