/** Asks the judge about each pool, and about the websites and programs whose harm no pool shows. */

import {
  judgePool,
  judgeWhole,
  type TrafficLimits,
  type Verdict,
} from '../../../../balancers/traffic/judge.ts'
import { ownRequests, sumPresent } from '../../../../balancers/traffic/traffic.ts'
import {
  hasServer,
  listPoolNames,
  nameWebsites,
  type Pool,
  type Website,
} from '../../../../balancers/tree.ts'
import type { Snapshot } from '../../../wire/look.ts'
import type { OwnTree, Parts } from '../../parts.ts'
import { listOutages } from '../../sightings/outages.ts'
import { findLimits, listActiveTrees } from '../../traffic.ts'

/** Harm to the clients of a pool, of a website, or of a whole program. */
export interface TrafficFinding extends Verdict {
  readonly tree: OwnTree
  readonly pool: Pool | undefined
  /** As people call them. */
  readonly websites: readonly string[]
  /** As formatService() writes them. */
  readonly services: readonly string[]
  readonly limits: TrafficLimits
}

type Subject = Pick<TrafficFinding, 'tree' | 'pool' | 'websites' | 'services'>

export function listFindings(snapshot: Snapshot, parts: Parts): TrafficFinding[] {
  return joinShared(listActiveTrees(parts).flatMap(tree => judgeTree(tree, snapshot)))
}

function judgeTree(tree: OwnTree, snapshot: Snapshot): TrafficFinding[] {
  const hasTraffic = ({ traffic, servers }: Pool): boolean =>
    traffic !== undefined || servers.some(each => each.traffic !== undefined)
  const byPool = Map.groupBy(
    tree.websites.flatMap(website => listPoolNames([website]).map(pool => ({ pool, website }))),
    ({ pool }) => pool,
  )
  const listWebsites = ({ name }: Pool): Website[] =>
    name === '' ? [] : (byPool.get(name)?.map(({ website }) => website) ?? [])
  const ofPools = tree.pools.filter(hasTraffic).flatMap(pool => {
    const websites: Website[] = listWebsites(pool)
    const subject = {
      tree,
      pool,
      services: pool.services,
      websites: nameWebsites(websites, new Set([pool.name])),
    }
    // An empty pool has an alarm of its own.
    return hasServer(pool) === 'no'
      ? []
      : (judge(subject, [pool.name, ...listNames(websites)], snapshot) ?? [])
  })
  const isSettled = (pool: Pool): boolean =>
    hasServer(pool) === 'no' ||
    ofPools.some(each => each.pool === pool) ||
    isExcused([pool.name, ...listNames(listWebsites(pool))], pool.services, snapshot)
  const settled = new Set(tree.pools.filter(isSettled).map(({ name }) => name))
  const ofWebsites = tree.websites.flatMap(website => {
    const { names, services, traffic } = website
    if (traffic === undefined || listPoolNames([website]).some(name => settled.has(name))) return []
    return (
      judge({ tree, pool: undefined, services, websites: names.slice(0, 1) }, names, snapshot, traffic) ?? []
    )
  })
  const found: TrafficFinding[] = [...ofPools, ...ofWebsites]
  if (found.length > 0 || tree.traffic === undefined) return found
  // The failures of a part that is settled would count again.
  const mayHaveFailures = (part: Pool | Website): boolean =>
    part.traffic?.some(({ stretches }) => stretches.some(({ failed }) => failed > 0)) ?? true
  if (tree.pools.some(pool => settled.has(pool.name) && mayHaveFailures(pool))) return []
  if (tree.websites.some(each => isExcused(each.names, each.services, snapshot) && mayHaveFailures(each)))
    return []
  const services: string[] = [...new Set(tree.websites.flatMap(each => each.services))]
  const rest = judge({ tree, pool: undefined, services, websites: [] }, [], snapshot, tree.traffic)
  return rest === undefined ? [] : [rest]
}

/** The log of a real server may not tell its virtual servers apart. Then they all have the same finding. */
function joinShared(findings: readonly TrafficFinding[]): TrafficFinding[] {
  const groups = Map.groupBy(findings, finding => {
    const { pool, source, outliers, part } = finding
    const servers =
      outliers.length > 0 ? outliers.map(({ server }) => server) : (part?.servers ?? pool?.servers)
    const own = pool?.traffic
      ? []
      : servers?.flatMap(({ traffic = [] }) => traffic.filter(each => each.source === source))
    return own?.[0] ?? finding
  })
  return [...groups.values()].flatMap(([first, ...others]) => {
    if (first?.pool === undefined || others.length === 0) return first ?? []
    const services: string[] = [first, ...others].flatMap(each => each.services)
    return { ...first, services, pool: { ...first.pool, services } }
  })
}

function listNames(websites: readonly Website[]): string[] {
  return websites.flatMap(({ names }) => names)
}

/** It has a downtime, or the site file has turned it off. */
function isExcused(names: readonly string[], services: readonly string[], snapshot: Snapshot): boolean {
  const isPlanned: boolean = names.some(name => snapshot.planned?.includes(name))
  return isPlanned || findLimits(snapshot.trafficSettings, names, services) === undefined
}

function judge(
  subject: Subject,
  names: readonly string[],
  snapshot: Snapshot,
  traffic: OwnTree['traffic'] = [],
): TrafficFinding | undefined {
  const { pool, services } = subject
  const limits: TrafficLimits | undefined = findLimits(snapshot.trafficSettings, names, services)
  if (limits === undefined || isExcused(names, services, snapshot)) return undefined
  const outages = listOutages(snapshot).filter(
    each => services.includes(each.subject) && (pool === undefined || (each.pool ?? pool.name) === pool.name),
  )
  // One page that has failed is not an outage. It only explains the failures that our own requests may have caused.
  const failed: number = Math.max(0, ...(pool?.traffic ?? traffic).map(each => sumPresent(each).failed))
  const since: number = Math.min(
    ...outages.flatMap(({ isOfPage, seconds }) => (isOfPage && failed > 2 * ownRequests ? [] : seconds)),
  )
  const verdict = pool === undefined ? judgeWhole(traffic, limits, since) : judgePool(pool, limits, since)
  return verdict && { ...verdict, ...subject, limits }
}
