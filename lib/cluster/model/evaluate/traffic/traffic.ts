/** Reports failed and slow requests of real clients, and the servers that do worse than the others of their pool. */

import {
  bucketRangeSeconds,
  hasImpact,
  hasServer,
  joinTraffic,
  listPoolNames,
  mayAlarm,
  nameWebsites,
  type Pool,
  presentSeconds,
  type Website,
} from '@lvs/checks/balancers'
import { type Action, orderBy, type ProblemSubjects, unique } from '@lvs/checks/core'
import { showsStatus } from '#balancers/traffic/judge.ts'
import { minSecondsForNotification } from '#balancers/traffic/thresholds.ts'
import type { TrafficVerdict } from '#balancers/traffic/verdict.ts'
import type { Facts } from '../../facts.ts'
import { findProgramOfTree } from '../../hosts.ts'
import type { ClusterParts, DirectorTree, Service } from '../../parts.ts'
import { listVipsOf, type Problem } from '../../problem.ts'
import { findOutliers, listActiveTrees } from '../../traffic.ts'
import { listUnseenServices } from '../lost-sources.ts'
import { adviseConfirmation, adviseOnTraffic } from './actions.ts'
import { describeCause, describeImpact, describeNumbers } from './sentences.ts'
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

/**
 * The maximum number of findings, so that a broken agent cannot keep the judge busy.
 * The open alarms come first, because they would end otherwise.
 */
const maxFindings: number = 50
/**
 * After this time without a proof, an alarm becomes UNKNOWN.
 * It outlasts a night without visitors, but after a day nobody knows whether its fault still exists.
 */
const maxUnprovenSeconds: number = 86_400
export function judgeTraffic(facts: Facts): Problem[] {
  const findings: TrafficFinding[] = listFindings(facts, listUnseenServices(facts))
    .toSorted(
      orderBy(
        ({ occurrence }) => !occurrence,
        ({ impact }) => -impact.failed,
      ),
    )
    .slice(0, maxFindings)
  return findings.flatMap((traffic, at) => {
    const advice: Action[] = adviseOnTraffic(traffic, findings, facts)
    // Without visitors, only a person can tell that a fault is fixed.
    const confirmation: Action | undefined =
      traffic.occurrence && traffic.impact.lastSeen >= bucketRangeSeconds
        ? adviseConfirmation('you have fixed and tested it', facts.snapshot)
        : undefined
    const actions: Action[] = confirmation ? [confirmation, ...advice.slice(0, 1)] : advice
    // The variant lets a cause name this problem, and no other.
    const impact: Problem = {
      ...reportImpact(traffic, facts),
      variant: `${at}`,
      actions,
      confirmation,
      traffic,
    }
    if (traffic.impact.lastSeen > maxUnprovenSeconds)
      return [
        {
          ...impact,
          state: 'UNKNOWN',
          clients: 'unknown',
          values: { ...impact.values, symptom: describeImpact(traffic) },
        },
      ]
    return traffic.outliers.length === 0 ? [impact] : [reportOutliers(traffic, impact), impact]
  })
}

function reportImpact(finding: TrafficFinding, parts: ClusterParts): Omit<Problem, 'actions'> {
  const { kind, impact, isCritical, websites, pool, tree } = finding
  const services: Service[] = finding.services.flatMap(key => parts.index.findServices(key))
  const vips: string[] = listVipsOf(services)
  const about: ProblemSubjects = {
    vips,
    services: finding.services,
    ...(websites.length > 0 && { websites }),
    ...(pool?.name && { pools: [pool.name] }),
  }
  return {
    rule: kind === 'failed' ? 'requests-failing' : 'requests-slow',
    state: isCritical ? 'CRITICAL' : 'WARNING',
    text: describeImpact(finding),
    clients: kind === 'failed' ? 'some fail' : 'slow',
    values: {
      requests: impact.requests,
      failed: impact.failed,
      seconds: impact.seconds,
      lasted: impact.lasted,
      symptom: describeCause(finding) + quoteError(finding, parts),
      numbers: describeNumbers(finding),
    },
    host: vips[0] ?? tree.director,
    check: 'check_lvs_cluster',
    place: 'service',
    about,
    vips: new Set(vips),
    services: new Set(services),
    breaks: [],
  }
}

/**
 * Returns a sentence with the proxy's last logged error, if it belongs to these failures.
 * A proxy logs no error if it only passes on the status of a server.
 */
function quoteError({ tree, kind, impact }: TrafficFinding, parts: ClusterParts): string {
  const { director, balancer } = tree
  const { error } = findProgramOfTree(tree, parts) ?? {}
  if (error === undefined || kind === 'slow' || impact.failure?.kind === 'status') return ''
  // An older error belongs to another fault, because these failures come more often.
  const oldest: number = Math.min(presentSeconds, Math.max(10, (5 * impact.seconds) / impact.failed))
  return error.seconds > oldest ? '' : `. ${balancer.name} on ${director} has logged: ${error.text}`
}

function reportOutliers(finding: TrafficFinding, impact: Problem): Problem {
  const { tree, kind, outliers } = finding
  const names: string[] = outliers.map(({ server }) => server.name)
  const { vips, services } = impact.about
  return {
    ...impact,
    rule: 'server-outlier',
    variant: kind,
    text: describeCause(finding),
    values: { lasted: impact.values.lasted, symptom: impact.values.symptom },
    host: tree.director,
    place: 'director',
    about: { vips, services, [tree.balancer.proxy ? 'backEnds' : 'realServers']: names },
    servers: new Set(names),
  }
}

/**
 * Judges each pool, and the websites and programs whose failures no pool shows.
 * `unseen` are the services whose alarm has lost its source.
 */
function listFindings(facts: Facts, unseen: ReadonlySet<string>): TrafficFinding[] {
  const runs: EarlierRuns = readEarlierRuns(facts.snapshot, unseen)
  const trees: readonly DirectorTree[] = listActiveTrees(facts)
  const failed: TrafficFinding[] = trees.flatMap(tree => judgeTree(tree, 'failed', runs))
  // A short burst of failures must not end an alarm about slow responses.
  const isShown = ({ tree, pool, occurrence }: TrafficFinding): boolean =>
    occurrence !== undefined ||
    !failed.some(finding => finding.tree === tree && (pool === undefined || finding.pool === pool))
  const slow: TrafficFinding[] = trees.flatMap(tree => judgeTree(tree, 'slow', runs)).filter(isShown)
  return [failed, slow].flatMap(joinShared)
}

function judgeTree(tree: DirectorTree, kind: TrafficVerdict['kind'], runs: EarlierRuns): TrafficFinding[] {
  const { snapshot } = runs
  const byPool = Map.groupBy(
    tree.websites.flatMap(website => listPoolNames([website]).map(pool => ({ pool, website }))),
    ({ pool }) => pool,
  )
  // The pools that are judged already, or skipped.
  // Their failures would count again for their websites, and for the whole program.
  const settled = new Set<string>()
  const ofPools = tree.pools.flatMap(pool => {
    const { name, services } = pool
    const websites: Website[] = name === '' ? [] : (byPool.get(name)?.map(({ website }) => website) ?? [])
    const names: string[] = [name, ...websites.flatMap(website => website.names)]
    const subject: TrafficSubject = {
      kind,
      tree,
      pool,
      services,
      websites: nameWebsites(websites, new Set([name])),
      names,
      label: `pool ${name}`,
    }
    // An empty pool has an alarm of its own.
    const isSkipped: boolean = hasServer(pool) === 'no' || isTrafficIgnored(names, services, snapshot)
    const finding: TrafficFinding | undefined = isSkipped ? undefined : judgeSubject(subject, runs)
    if (isSkipped || finding || findOpenAlarm(subject, runs)) settled.add(name)
    return finding ?? []
  })
  const found: TrafficFinding[] = [...ofPools]
  /**
   * Judges a website or the program, unless its pools explain it.
   * An open alarm only gives way to a more exact one that has lasted.
   */
  const judgeRest = (
    subject: TrafficSubject,
    isSettled: boolean,
    exact: readonly TrafficFinding[],
  ): TrafficFinding[] => {
    const isReplaced: boolean = exact.some(({ impact }) => impact.lasted >= minSecondsForNotification)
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
  const mayHaveImpact = (part: Pool | Website): boolean =>
    part.traffic?.some(traffic => traffic.buckets.some(hasImpact) || mayAlarm(traffic.past)) ?? true
  const services: string[] = unique(tree.websites.flatMap(website => website.services))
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
    runs.alarms.some(alarm => alarm.after === undefined && sharesClients(alarm, program)) ||
    tree.pools.some(pool => settled.has(pool.name) && mayHaveImpact(pool)) ||
    tree.websites.some(
      website => isTrafficIgnored(website.names, website.services, snapshot) && mayHaveImpact(website),
    )
  // HAProxy only sends its sum while that has failures outside of all pools. Afterwards, the pools show the repair.
  const traffic =
    tree.traffic ??
    (findOpenAlarm(program, runs) && [
      joinTraffic('log', tree.pools.flatMap(pool => pool.traffic ?? []).filter(showsStatus)),
    ])
  return [...found, ...judgeRest({ ...program, traffic }, isSettled, found)]
}

/**
 * Merges the findings that come from the same log.
 * The log of a real server may not tell its virtual servers apart, so they all have the same finding.
 */
function joinShared(findings: readonly TrafficFinding[]): TrafficFinding[] {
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
