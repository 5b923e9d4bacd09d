/** Asks the judge about each pool, and about the websites and programs whose harm no pool shows. */

import {
  hasHarm,
  hasServer,
  joinTraffic,
  listPoolNames,
  mayAlarm,
  nameWebsites,
  type Pool,
  type Website,
} from '@lvs/checks/balancers'
import { unique } from '@lvs/checks/core'
import { showsStatus } from '#balancers/traffic/judge.ts'
import { minSecondsForMail } from '#balancers/traffic/thresholds.ts'
import type { Verdict } from '#balancers/traffic/verdict.ts'
import type { Facts } from '../../facts.ts'
import type { OwnTree } from '../../parts.ts'
import { findOutliers, listActiveTrees } from '../../traffic.ts'
import {
  type EarlierRuns,
  findOpenAlarm,
  isExcused,
  judgeSubject,
  readEarlierRuns,
  sharesClients,
  type TrafficFinding,
  type TrafficSubject,
} from './subject.ts'

/** @param unseen the services whose alarm has lost its source */
export function listFindings(facts: Facts, unseen: ReadonlySet<string>): TrafficFinding[] {
  const runs: EarlierRuns = readEarlierRuns(facts.snapshot, unseen)
  const trees: readonly OwnTree[] = listActiveTrees(facts)
  const failed: TrafficFinding[] = trees.flatMap(tree => judgeTree(tree, 'failed', runs))
  // A short burst of failures must not end an alarm about slow answers.
  const isShown = ({ tree, pool, sighting }: TrafficFinding): boolean =>
    sighting !== undefined ||
    !failed.some(each => each.tree === tree && (pool === undefined || each.pool === pool))
  const slow: TrafficFinding[] = trees.flatMap(tree => judgeTree(tree, 'slow', runs)).filter(isShown)
  return [failed, slow].flatMap(joinShared)
}

function judgeTree(tree: OwnTree, kind: Verdict['kind'], runs: EarlierRuns): TrafficFinding[] {
  const { snapshot } = runs
  const byPool = Map.groupBy(
    tree.websites.flatMap(website => listPoolNames([website]).map(pool => ({ pool, website }))),
    ({ pool }) => pool,
  )
  // The harm of a settled pool would count again for its websites, and for the whole program.
  const settled = new Set<string>()
  const ofPools = tree.pools.flatMap(pool => {
    const { name, services } = pool
    const own: Website[] = name === '' ? [] : (byPool.get(name)?.map(({ website }) => website) ?? [])
    const names: string[] = [name, ...own.flatMap(each => each.names)]
    const subject: TrafficSubject = {
      kind,
      tree,
      pool,
      services,
      websites: nameWebsites(own, new Set([name])),
      names,
      label: `pool ${name}`,
    }
    // An empty pool has an alarm of its own.
    const isSkipped: boolean = hasServer(pool) === 'no' || isExcused(names, services, snapshot)
    const finding: TrafficFinding | undefined = isSkipped ? undefined : judgeSubject(subject, runs)
    if (isSkipped || finding || findOpenAlarm(subject, runs)) settled.add(name)
    return finding ?? []
  })
  const found: TrafficFinding[] = [...ofPools]
  /** An open alarm only gives way to a more exact one that has lasted. */
  const judgeRest = (
    subject: TrafficSubject,
    isSettled: boolean,
    exact: readonly TrafficFinding[],
  ): TrafficFinding[] => {
    const isReplaced: boolean = exact.some(({ harm }) => harm.lasted >= minSecondsForMail)
    return (findOpenAlarm(subject, runs) ? isReplaced : isSettled)
      ? []
      : [judgeSubject(subject, runs) ?? []].flat()
  }
  for (const website of tree.websites) {
    const { names, services, traffic } = website
    const pools: string[] = listPoolNames([website])
    const subject: TrafficSubject = {
      kind,
      tree,
      pool: undefined,
      services,
      websites: names.slice(0, 1),
      names,
      traffic,
      label: `website ${names[0]}`,
    }
    const exact: TrafficFinding[] = ofPools.filter(({ pool }) => pools.includes(pool?.name ?? ''))
    found.push(
      ...judgeRest(
        subject,
        pools.some(name => settled.has(name)),
        exact,
      ),
    )
  }
  const mayHaveHarm = (part: Pool | Website): boolean =>
    part.traffic?.some(each => each.stretches.some(hasHarm) || mayAlarm(each.past)) ?? true
  const services: string[] = unique(tree.websites.flatMap(each => each.services))
  const program: TrafficSubject = {
    kind,
    tree,
    pool: undefined,
    services,
    websites: [],
    names: [],
    label: 'program',
  }
  const isSettled: boolean =
    found.length > 0 ||
    runs.alarms.some(each => each.after === undefined && sharesClients(each, program)) ||
    tree.pools.some(pool => settled.has(pool.name) && mayHaveHarm(pool)) ||
    tree.websites.some(each => isExcused(each.names, each.services, snapshot) && mayHaveHarm(each))
  // HAProxy only sends its sum while that has failures outside of all pools. Afterwards, the pools show the repair.
  const traffic =
    tree.traffic ??
    (findOpenAlarm(program, runs) && [
      joinTraffic('log', tree.pools.flatMap(each => each.traffic ?? []).filter(showsStatus)),
    ])
  return [...found, ...judgeRest({ ...program, traffic }, isSettled, found)]
}

/** The log of a real server may not tell its virtual servers apart. Then they all have the same finding. */
function joinShared(findings: readonly TrafficFinding[]): TrafficFinding[] {
  const groups = Map.groupBy(findings, finding => {
    const { pool, source, part } = finding
    const servers = findOutliers(finding) ?? part?.servers ?? pool?.servers
    const own = pool?.traffic
      ? []
      : servers?.flatMap(({ traffic = [] }) => traffic.filter(each => each.source === source))
    return finding.held ?? own?.[0] ?? finding
  })
  return [...groups.values()].flatMap(([first, ...others]) => {
    if (first?.pool === undefined || others.length === 0) return first ?? []
    const services: string[] = [first, ...others].flatMap(each => each.services)
    return { ...first, services, pool: { ...first.pool, services } }
  })
}
