/**
 * Chooses the subjects whose traffic is judged. A request counts for its pool, its website and its program, but one failure
 * must give one finding. So the pools come first, and a wider subject only counts if no narrower one covers its requests.
 */

import { hasServer, listPoolNames, nameWebsites, type Pool, type Website } from '@lvs/balancers/pools'
import { hasImpact, joinTraffic, mayAlarm, showsStatus, type TrafficVerdict } from '@lvs/balancers/traffic'
import { uniq } from 'es-toolkit/array'
import { minSecondsForNotification } from '#rules/traffic-thresholds.ts'
import type { Facts } from '../../facts.ts'
import type { DirectorTree } from '../../parts.ts'
import { findOutliers, listActiveTrees } from '../../traffic.ts'
import { listUnseenServices } from '../lost-sources.ts'
import {
  type EarlierRuns,
  findOpenAlarm,
  isTrafficIgnored,
  judgeSubject,
  readEarlierRuns,
  sharesClients,
  type TrafficFinding,
  type TrafficSubject,
} from './subject.ts'

/** Returns the findings about failed requests, then those about slow ones. */
export function listFindings(facts: Facts): TrafficFinding[] {
  const runs: EarlierRuns = readEarlierRuns(facts.snapshot, listUnseenServices(facts))
  const trees: readonly DirectorTree[] = listActiveTrees(facts)
  const failed: TrafficFinding[] = trees.flatMap(tree => judgeTree(tree, 'failed', runs))
  // Failures hide a new finding about slow responses, but a short burst of them must not end an open alarm (`occurrence`).
  const isShown = ({ tree, pool, occurrence }: TrafficFinding): boolean =>
    occurrence !== undefined ||
    !failed.some(finding => finding.tree === tree && (pool === undefined || finding.pool === pool))
  const slow: TrafficFinding[] = trees.flatMap(tree => judgeTree(tree, 'slow', runs)).filter(isShown)
  return [failed, slow].flatMap(joinShared)
}

/** One kind of impact in the tree of one director. */
type Scope = Pick<TrafficSubject, 'kind' | 'tree'>

/** What the narrower subjects have shown. */
interface Narrower {
  readonly findings: readonly TrafficFinding[]
  /** True if they account for the failures of the wider one: they report them, or leave them out on purpose. */
  readonly isCovered: boolean
}

/** Judges one kind of impact on one balancer of one director: first its pools, then its websites, then the whole program. */
function judgeTree(tree: DirectorTree, kind: TrafficVerdict['kind'], runs: EarlierRuns): TrafficFinding[] {
  const scope: Scope = { tree, kind }
  const { findings: ofPools, covered } = judgePools(scope, runs)
  const ofWebsites: TrafficFinding[] = tree.websites.flatMap(website => {
    const { names, services, traffic } = website
    const pools: string[] = listPoolNames([website])
    const subject: TrafficSubject = {
      ...scope,
      pool: undefined,
      services,
      websites: names.slice(0, 1),
      names,
      traffic,
      label: `website ${names[0]}`,
    }
    const findings: TrafficFinding[] = ofPools.filter(({ pool }) => pools.includes(pool?.name ?? ''))
    return judgeWider(subject, { findings, isCovered: pools.some(name => covered.has(name)) }, runs)
  })
  const findings: TrafficFinding[] = [...ofPools, ...ofWebsites]
  const program: TrafficSubject = makeProgramSubject(scope, runs)
  const isCovered: boolean =
    findings.length > 0 || hasOpenAlarm(program, runs) || hasExcusedImpact(tree, covered, runs)
  return [...findings, ...judgeWider(program, { findings, isCovered }, runs)]
}

/** Judges each pool. `covered` names those that have a finding or an open alarm, and those that are left out. */
function judgePools(scope: Scope, runs: EarlierRuns): { findings: TrafficFinding[]; covered: Set<string> } {
  const byPool = Map.groupBy(
    scope.tree.websites.flatMap(website => listPoolNames([website]).map(pool => ({ pool, website }))),
    ({ pool }) => pool,
  )
  const covered = new Set<string>()
  const findings: TrafficFinding[] = scope.tree.pools.flatMap(pool => {
    const { name, services } = pool
    // The pools of IPVS have no name, and no named websites.
    const own: Website[] = name === '' ? [] : (byPool.get(name)?.map(({ website }) => website) ?? [])
    const names: string[] = [name, ...own.flatMap(website => website.names)]
    const websites: string[] = nameWebsites(own, new Set([name]))
    const subject: TrafficSubject = { ...scope, pool, services, websites, names, label: `pool ${name}` }
    // An empty pool has an alarm of its own. Traffic is ignored in a downtime, or if the site file turns off its thresholds.
    const isLeftOut: boolean = hasServer(pool) === 'no' || isTrafficIgnored(names, services, runs.snapshot)
    const finding: TrafficFinding | undefined = isLeftOut ? undefined : judgeSubject(subject, runs)
    if (isLeftOut || finding || findOpenAlarm(subject, runs)) covered.add(name)
    return finding ?? []
  })
  return { findings, covered }
}

/**
 * Judges a website or a program, unless the narrower subjects cover it.
 * If it has an open alarm, it is only skipped for a narrower finding that has lasted long enough for a notification.
 */
function judgeWider(
  subject: TrafficSubject,
  { findings, isCovered }: Narrower,
  runs: EarlierRuns,
): TrafficFinding[] {
  const isReplaced: boolean = findings.some(({ impact }) => impact.lasted >= minSecondsForNotification)
  return (findOpenAlarm(subject, runs) ? isReplaced : isCovered)
    ? []
    : [judgeSubject(subject, runs) ?? []].flat()
}

/** Returns the subject for all requests of a proxy together. */
function makeProgramSubject(scope: Scope, runs: EarlierRuns): TrafficSubject {
  const { websites, pools, traffic } = scope.tree
  const services: string[] = uniq(websites.flatMap(website => website.services))
  const subject: TrafficSubject = {
    ...scope,
    pool: undefined,
    services,
    websites: [],
    names: [],
    label: 'program',
    traffic,
  }
  if (traffic !== undefined || !findOpenAlarm(subject, runs)) return subject
  // HAProxy only sends its sum while that has failures outside of all pools. Afterwards, the pools show the repair.
  return {
    ...subject,
    traffic: [joinTraffic('log', pools.flatMap(pool => pool.traffic ?? []).filter(showsStatus))],
  }
}

/** True if an alarm about one of the same services is open. `after` is only set once an alarm has ended. */
function hasOpenAlarm(subject: TrafficSubject, { alarms }: EarlierRuns): boolean {
  return alarms.some(alarm => alarm.after === undefined && sharesClients(alarm, subject))
}

/** True if the sum of a program may contain the failures of a covered pool, or of a website that the user ignores. */
function hasExcusedImpact(
  { pools, websites }: DirectorTree,
  covered: ReadonlySet<string>,
  { snapshot }: EarlierRuns,
): boolean {
  return [
    ...pools.filter(({ name }) => covered.has(name)),
    ...websites.filter(({ names, services }) => isTrafficIgnored(names, services, snapshot)),
  ].some(mayHaveImpact)
}

/** True if the recent buckets or the long-term history (`past`) have failed or slow requests, or if there is no traffic data. */
function mayHaveImpact({ traffic }: Pool | Website): boolean {
  return traffic?.some(({ buckets, past }) => buckets.some(hasImpact) || mayAlarm(past)) ?? true
}

/**
 * Merges the findings that come from the same log.
 * The log of a real server may not tell its virtual servers apart, so they all have the same finding.
 */
function joinShared(findings: readonly TrafficFinding[]): TrafficFinding[] {
  // Findings from one log share the same object: the saved alarm that they repeat (`held`), or else the traffic of a server.
  const groups = Map.groupBy(findings, finding => {
    const { pool, source, part } = finding
    const servers = findOutliers(finding) ?? part?.servers ?? pool?.servers
    const own = pool?.traffic
      ? []
      : servers?.flatMap(({ traffic = [] }) => traffic.filter(traffic => traffic.source === source))
    return finding.held ?? own?.[0] ?? finding
  })
  return [...groups.values()].flatMap(([first, ...others]) => {
    if (first?.pool === undefined || others.length === 0) return first ?? []
    const services: string[] = [first, ...others].flatMap(finding => finding.services)
    return { ...first, services, pool: { ...first.pool, services } }
  })
}
