/**
 * Links the problems in the traffic of real clients with the other problems.
 * Real clients and test requests often show the same failure, and the problem that shows more remains.
 */

import type { Server } from '@lvs/balancers/pools'
import { shareOf, testRequestsPerRun } from '@lvs/balancers/traffic'
import { orderBy } from '@lvs/host/data'
import { hasTrait } from '#rules/rule-index.ts'
import type { TrafficFinding } from '../evaluate/traffic/subject.ts'
import { listPoolsReachedBy } from '../evaluate/trees.ts'
import type { Service } from '../parts.ts'
import { doClientsNotice, isOfWebsite, isOutage, type Problem } from '../problem.ts'
import { findOutliers } from '../traffic.ts'

/** If this share of all requests fails, a test request has not failed by chance. */
const nearlyAll: number = 0.9

export interface TrafficLinks {
  readonly duplicates: ReadonlySet<Problem>
  /** The traffic problems that each problem explains, as `RULE:VARIANT`. */
  readonly effects: ReadonlyMap<Problem, readonly string[]>
}

/**
 * Finds the duplicates and the causes of the traffic problems. Each traffic finding has one problem for its impact (at the place
 * `service`), and may have one for its outliers. The largest comes first, because its server may explain the smaller ones.
 * An impact is dropped if a failed test request shows more, or if it is misleading. Otherwise it replaces the test requests that
 * it covers, and gets its causes: other problems that may explain it, or else its outliers. The rest are duplicates.
 */
export function linkTraffic(problems: readonly Problem[]): TrafficLinks {
  const kept = new Set(problems.filter(({ traffic }) => traffic === undefined))
  const effects = new Map<Problem, string[]>()
  const impacts = problems
    .flatMap(impact =>
      impact.traffic && impact.place === 'service' ? { impact, finding: impact.traffic } : [],
    )
    .toSorted(orderBy(({ finding }) => -finding.impact.failed))
  for (const { impact, finding } of impacts) {
    const others: Problem[] = [...kept]
    const failedTests: Problem[] = others.filter(other => isTestOfSamePath(other, finding, impact))
    if (failedTests.some(symptom => showsMore(symptom, finding) && !isWorse(impact, symptom))) continue
    if (
      others.some(
        other =>
          hasFailingSibling(other, finding) || (namesWebsite(other, finding) && !isWorse(impact, other)),
      )
    )
      continue
    for (const symptom of failedTests) if (isCovered(symptom, finding, impact)) kept.delete(symptom)
    const otherCauses: Problem[] = others.filter(other => mayExplain(other, finding, impact))
    const outliers: Problem[] = problems.filter(problem => problem.traffic === finding && problem !== impact)
    for (const cause of otherCauses.length > 0 ? otherCauses : outliers) {
      kept.add(cause)
      effects.getOrInsert(cause, []).push(`${impact.rule}:${impact.variant}`)
    }
    kept.add(impact)
  }
  return { duplicates: new Set(problems).difference(kept), effects }
}

/**
 * True if only the first problem is CRITICAL.
 * A milder problem must not replace a worse one, or more failures would lower the state.
 */
function isWorse(one: Problem, other: Problem): boolean {
  return one.state === 'CRITICAL' && other.state !== 'CRITICAL'
}

/** True if the traffic problem replaces this failed test request. */
function isCovered(symptom: Problem, finding: TrafficFinding, impact: Problem): boolean {
  // Slow traffic does not cover a request that fails.
  if (finding.kind === 'slow' && symptom.clients !== 'slow') return false
  const { status, reason } = symptom.values
  // A test request only meets an error status by chance. So it is replaced even if it is worse, or the state would flap.
  const isServerError: boolean = status === undefined ? reason === 'status' : Number(status) >= 500
  return isServerError || !isWorse(symptom, impact)
}

/** True if the problem is a failed test request that may have taken the same path as these clients. */
function isTestOfSamePath(problem: Problem, { pool, websites }: TrafficFinding, impact: Problem): boolean {
  const { place, rule, values, about, services = new Set<Service>() } = problem
  if (place !== 'service' || !doClientsNotice(problem) || hasTrait(rule, 'of traffic')) return false
  // The traffic does not show a bad certificate. `reason` is the rule behind a summarizing finding.
  if (hasTrait(values.reason ?? rule, 'certificate')) return false
  if (about.websites !== undefined) return about.websites.every(name => websites.includes(name))
  return [...services].some(
    service =>
      impact.services?.has(service) &&
      (pool === undefined || listPoolsReachedBy(service.websites, service.request).includes(pool.name)),
  )
}

/** True if the log only shows the whole program, but a test request has met the same status at a website. */
function namesWebsite(problem: Problem, { pool, websites, impact }: TrafficFinding): boolean {
  const { code } = impact.failure ?? {}
  return (
    !pool &&
    websites.length === 0 &&
    code !== undefined &&
    isOfWebsite(problem) &&
    problem.values.status === code
  )
}

/** True if another server of the pool fails. Its clients leave at once, so the connections of this one only seem long. */
function hasFailingSibling(problem: Problem, { source, siblings }: TrafficFinding): boolean {
  return (
    source === 'lifetimes' &&
    doClientsNotice(problem) &&
    siblings.some(({ server }) => problem.servers?.has(server.name))
  )
}

/** True if a failed test request shows more than the traffic: it names a server, or a fault that the traffic does not show. */
function showsMore(symptom: Problem, { impact, kind }: TrafficFinding): boolean {
  const { servers, clients, rule, values } = symptom
  // `namesCause`: the server has explained the failure in its response.
  if (servers !== undefined || values.namesCause) return true
  const reason = values.reason ?? rule
  // A response with the wrong content has a good status in the log.
  if (hasTrait(reason, 'wrong content')) return true
  // Far more failures than test requests could cause show more than the one request to a website.
  if (isOfWebsite(symptom) && kind === 'failed' && impact.failed > 3 * testRequestsPerRun) return false
  const isAll: boolean = isOutage(symptom) || clients === 'all fail'
  // An outage shows more if the traffic is only slow, fails nearly completely too, or lacks the clients that cannot connect.
  return isAll && (kind === 'slow' || shareOf(impact) >= nearlyAll || hasTrait(reason, 'no connection'))
}

/**
 * True if another problem affects the same clients, and is closer to the cause.
 * It must be about the same services and pool. One that names servers must name an outlier, or without outliers a server of the
 * pool. Any other one must be about the VIP or this director, and cannot explain why only some servers fail.
 */
function mayExplain(cause: Problem, finding: TrafficFinding, impact: Problem): boolean {
  const { tree, pool, outliers } = finding
  const { place, host, state, about, servers, services } = cause
  // A stray real server (one that keepalived.conf lacks) claims no impact, but has no health check. So it explains an outlier.
  const mayAffect: boolean =
    doClientsNotice(cause) ||
    (cause.rule === 'real-server-stray' && outliers.some(({ server }) => server.isStray))
  if (state === 'UNKNOWN' || place === 'service' || !mayAffect) return false
  if (services?.size && services.isDisjointFrom(impact.services ?? new Set())) return false
  if (pool !== undefined && about.pools?.includes(pool.name) === false) return false
  const suspects = findOutliers(finding) ?? pool?.servers ?? []
  // One host may have another name in each pool, so the outlier of another finding also matches by its host.
  // That does not hold for the director, whose local servers may be different programs.
  const isNamed = ({ name, host: own }: Server): boolean =>
    servers?.has(name) ||
    servers?.has(own ?? '') ||
    (cause.traffic !== undefined &&
      own !== undefined &&
      own !== tree.director &&
      tree.pools.some(other =>
        other.servers.some(server => server.host === own && servers?.has(server.name)),
      ))
  if (servers !== undefined) return suspects.some(isNamed)
  // Faults of IPVS and a split brain only lose packets. That cannot explain an error status.
  const isOfPackets: boolean = tree.balancer.proxy === undefined || cause.shows === 'sole owner'
  if (isOfPackets && finding.impact.failure?.kind === 'status') return false
  return outliers.length === 0 && (place === 'VIP' || host === tree.director)
}
