/**
 * Describes the client traffic that a result about clients is based on.
 * The sources are logs and counters, which show responses, and the `connections` of IPVS, which do not.
 * The monitoring host sends up to `testRequestsPerRun` requests itself, so only a higher count proves real clients.
 */

import { nameWebsites, type Pool } from '@lvs/balancers/pools'
import {
  countIdle,
  defaultFailureThreshold,
  sumBuckets,
  sumPresent,
  type TimeBucket,
  testRequestsPerRun,
} from '@lvs/balancers/traffic'
import { describeAge, namesOf } from '@lvs/host/data'
import { formatCount, joinWords, plural, upperFirst } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { sumBy } from 'es-toolkit/math'
import type { Cluster } from '#model/cluster.ts'
import { describeSilences } from '#model/evaluate/traffic/silence.ts'
import type { ClientSilence } from '#model/evidence/client-rates.ts'
import { listUnseenServers } from '#model/evidence/clients.ts'
import { isSuspicious } from '#model/evidence/evidence.ts'
import { findRecentDrop } from '#model/evidence/silence.ts'
import type { Service } from '#model/parts.ts'
import { listTestedServices } from '#model/services.ts'
import { listTargets } from '#model/target-names.ts'
import {
  listActiveTrees,
  listPoolTraffic,
  listTreeTraffic,
  mergeServiceTraffic,
  type ServiceTraffic,
} from '#model/traffic.ts'
import { onlyRedirects } from '#model/weigh/claim.ts'
import { describeWindow } from '#rules/traffic-sentences.ts'

/**
 * Returns at most one line, such as `2,340 requests in the last minute, 2 failed`, followed by what these numbers do not cover.
 * `isLimitKnown` means that the line before it already claims no more than the test requests show.
 * `isSilenceKnown` means that it names the clients that have stopped coming.
 */
export function describeTrafficEvidence(
  cluster: Cluster,
  isLimitKnown: boolean = false,
  isSilenceKnown: boolean = false,
): string[] {
  const { ofAnswers = [], ofConnections = [] } = Object.groupBy(
    mergeServiceTraffic(listActiveTrees(cluster).flatMap(listTreeTraffic)),
    each => (each.traffic.source === 'connections' ? 'ofConnections' : 'ofAnswers'),
  )
  const [requests, connections] = [sum(ofAnswers), sum(ofConnections)]
  // Counters contain the test requests too, so a few successful requests prove no real client.
  const mayBeOnlyTests: boolean =
    ofAnswers.every(({ traffic }) => traffic.source === 'counters') && requests.failed === 0
  const hasClients: boolean = requests.requests > (mayBeOnlyTests ? testRequestsPerRun : 0)
  const covered = new Set(hasClients ? ofAnswers.flatMap(({ services }) => services) : [])
  // The services without visible clients. One that only redirects, as port 80 to HTTPS, needs none if others have some.
  const withoutClients: Service[] = listTestedServices(cluster).filter(
    service => !covered.has(service.key) && !(hasClients && onlyRedirects(service)),
  )
  const lone: number = sumBy(ofAnswers, ({ traffic }) => traffic.lone ?? 0)
  const unseenServers: string[] = uniq(
    listActiveTrees(cluster).flatMap(({ pools }) => namesOf(pools.flatMap(listUnseenServers))),
  )
  const silence: string | undefined = describeSilence(cluster)
  const sentences = [
    silence && !isSilenceKnown ? upperFirst(silence) : [],
    hasClients ? describeRequests(requests, ofAnswers, cluster) : [],
    hasClients && unseenServers.length > 0
      ? `No log or counter shows the responses of ${joinWords(unseenServers, 3)}`
      : [],
    // Omit this if the clients have stopped coming, which says more, or if the line before has said it.
    withoutClients.length === 0 || listSeenSilences(cluster).length > 0 || (isLimitKnown && !hasClients)
      ? []
      : `${hasClients ? `For ${listTargets(withoutClients)}, only` : 'Only'} ${plural(withoutClients.length, 'the test request was', 'test requests were')} seen`,
    connections.requests > testRequestsPerRun
      ? `The balancer counted ${formatCount(connections.requests)} connections ${describeWindow(connections.seconds)}, but cannot see their responses`
      : [],
    lone > 0 ? `Not counted: ${formatCount(lone)} errors of one or two visitors` : [],
  ].flat()
  return sentences.length === 0 ? [] : [sentences.join('. ')]
}

/** Lists the services whose clients have stopped coming. It omits those after a pause of the checks: no run saw them stop. */
function listSeenSilences({ evidence }: Cluster): ClientSilence[] {
  return evidence.silences.filter(({ isAfterPause }) => !isAfterPause)
}

/**
 * Says that the clients of some services or websites have stopped coming. Their work may be done, but a fault looks the same.
 * The model only tracks that for whole services. For websites, this searches the last minute of the idle pools of the services
 * that have had a `steady` rate of clients.
 */
function describeSilence(cluster: Cluster): string | undefined {
  const { rates } = cluster.evidence
  const silences: ClientSilence[] = listSeenSilences(cluster)
  if (silences.length > 0) return describeSilences(silences, cluster.ended)
  const steady = new Set(rates.flatMap(({ service, steady }) => (steady ? service : [])))
  const isIdle = (pool: Pool): boolean =>
    pool.services.some(key => steady.has(key)) && listPoolTraffic(pool).some(each => countIdle(each) > 0)
  const trees = listActiveTrees(cluster).map(tree => ({ ...tree, pools: tree.pools.filter(isIdle) }))
  const drop = findRecentDrop(trees.flatMap(({ pools }) => pools.flatMap(listPoolTraffic)))
  const names: string[] = trees.flatMap(({ pools, websites }) =>
    nameWebsites(websites, new Set(namesOf(pools))),
  )
  return drop && names.length > 0
    ? `the clients of ${joinWords(uniq(names), 2)} stopped coming ${describeAge(drop.seconds)} ago`
    : undefined
}

/** Returns the end of an OK first line if the traffic speaks against it: `. But the clients of … stopped coming 2 min ago`. */
export function mentionTrafficDoubt(cluster: Cluster): string {
  const silence: string | undefined = describeSilence(cluster)
  if (silence !== undefined) return `. But ${silence}`
  const { requests, failed } = sum(mergeServiceTraffic(listActiveTrees(cluster).flatMap(listTreeTraffic)))
  // The failures reach half of the share that alarms, and the evidence about real clients does not call them harmless.
  const hasErrors: boolean =
    failed > (requests * defaultFailureThreshold) / 2 &&
    cluster.services.some(({ key }) => cluster.evidence.ofService(key).some(isSuspicious))
  return hasErrors ? '. Some requests of real clients got errors in the last minute' : ''
}

/**
 * Describes the most frequent 4xx, if its share would alarm as a failure, or if many clients get a 4xx (`isWide`).
 * These responses may come from scanners, or from a fault that the checks cannot prove.
 */
function describeRejected(all: readonly ServiceTraffic[], { requests }: TimeBucket): string[] {
  const countRejected = ({ traffic }: ServiceTraffic): number =>
    (traffic.rejected?.share ?? 0) * sumPresent(traffic).requests
  const [mostFrequent] = [...Map.groupBy(all, ({ traffic }) => traffic.rejected?.code)]
    .map(([code, own]) => ({ code, share: sumBy(own, countRejected) / requests }))
    .sort((one, other) => other.share - one.share)
  const isWide: boolean = all.some(({ traffic }) => traffic.rejected?.isWide)
  return mostFrequent && (mostFrequent.share >= defaultFailureThreshold || (isWide && mostFrequent.share > 0))
    ? [
        `${Math.max(1, Math.round(100 * mostFrequent.share))} % got status ${mostFrequent.code}, which has not counted as a failure`,
      ]
    : []
}

function sum(all: readonly ServiceTraffic[]): TimeBucket {
  return sumBuckets(all.map(({ traffic }) => sumPresent(traffic)))
}

function describeRequests(
  whole: TimeBucket,
  all: readonly ServiceTraffic[],
  { occurrences, ended }: Cluster,
): string[] {
  const { requests, failed, seconds } = whole
  const amount: string = `${formatCount(requests)} ${plural(requests, 'request', 'requests')} ${describeWindow(seconds)}`
  // True if an alarm about a 4xx is open, or has ended (`after`) within these seconds. Once that page works again, the agent no
  // longer counts its earlier 4xx as failures, but the RECOVERY must not claim that none has failed.
  const followsAlarm: boolean = occurrences.some(
    ({ alarm, after = ended }) => Number(alarm?.shown.failure?.code) < 500 && ended - after < seconds * 1000,
  )
  const rejected: string[] = followsAlarm ? [] : describeRejected(all, whole)
  if (failed > 0)
    return [
      `${amount}, ${formatCount(failed)} failed${failed > 1 && rejected.length === 0 ? describeLastFailure(all) : ''}`,
      ...rejected,
    ]
  // Clients that get a 4xx would not agree with "none".
  return followsAlarm || rejected.length > 0 ? [amount, ...rejected] : [`${amount}, none failed`]
}

/**
 * Says since when no request has failed, if that is at least 2 seconds. The newest bucket comes first, and `age` is in seconds.
 */
function describeLastFailure(all: readonly ServiceTraffic[]): string {
  const ends = all.flatMap(({ traffic }) => traffic.buckets.find(bucket => bucket.failed > 0)?.age ?? [])
  const since: number = Math.min(...ends)
  return since >= 2 ? `, but none ${describeWindow(since)}` : ''
}
