/** Describes the client traffic that a result about clients is based on. */

import {
  defaultFailureThreshold,
  nameWebsites,
  sumBuckets,
  sumPresent,
  type TimeBucket,
  testRequestsPerRun,
} from '@lvs/checks/balancers'
import { sumOf, unique } from '@lvs/checks/core'
import { formatCount, joinWords, plural } from '@lvs/plugin/text'
import { describeWindow } from '#balancers/traffic/sentences.ts'
import type { Cluster } from '#model/cluster.ts'
import { listUnseenServers, measureSilence } from '#model/evidence/clients.ts'
import type { ClusterParts, Service } from '#model/parts.ts'
import { listTestedServices } from '#model/services.ts'
import {
  listActiveTrees,
  listPoolTraffic,
  listTreeTraffic,
  mergeServiceTraffic,
  type ServiceTraffic,
} from '#model/traffic.ts'
import { onlyRedirects } from '#model/weigh/claim.ts'
import { listTargets } from './clients.ts'

/**
 * Returns at most one line, such as `2,340 requests in the last minute, 2 failed`.
 * `isLimitKnown` means that the line before it already claims no more than the test requests show.
 */
export function describeTrafficEvidence(cluster: Cluster, isLimitKnown: boolean = false): string[] {
  const { ofAnswers = [], ofConnections = [] } = Object.groupBy(
    mergeServiceTraffic(listActiveTrees(cluster).flatMap(listTreeTraffic)),
    each => (each.traffic.source === 'connections' ? 'ofConnections' : 'ofAnswers'),
  )
  const [requests, connections] = [sum(ofAnswers), sum(ofConnections)]
  const isOwn: boolean =
    ofAnswers.every(({ traffic }) => traffic.source === 'counters') && requests.failed === 0
  const hasClients: boolean = requests.requests > (isOwn ? testRequestsPerRun : 0)
  const covered = new Set(hasClients ? ofAnswers.flatMap(({ services }) => services) : [])
  const unseen: Service[] = listTestedServices(cluster).filter(
    service => !covered.has(service.key) && !(hasClients && onlyRedirects(service)),
  )
  const lone: number = sumOf(ofAnswers, ({ traffic }) => traffic.lone ?? 0)
  const servers: string[] = unique(
    listActiveTrees(cluster).flatMap(({ pools }) => pools.flatMap(listUnseenServers).map(({ name }) => name)),
  )
  const silence: ClientSilence | undefined = findSilence(cluster)
  const sentences = [
    silence ? describeSilence(silence) : [],
    hasClients ? describeRequests(requests, ofAnswers) : [],
    hasClients && servers.length > 0
      ? `No log or counter shows the responses of ${joinWords(servers, 3)}`
      : [],
    unseen.length === 0 || silence?.names.length === 0 || (isLimitKnown && !hasClients)
      ? []
      : `${hasClients ? `For ${listTargets(unseen)}, only` : 'Only'} ${plural(unseen.length, 'the test request was', 'test requests were')} seen`,
    connections.requests > testRequestsPerRun
      ? `The balancer counted ${formatCount(connections.requests)} connections ${describeWindow(connections.seconds)}, but cannot see their responses`
      : [],
    lone > 0 ? `Not counted: ${formatCount(lone)} errors of one or two visitors` : [],
  ].flat()
  return sentences.length === 0 ? [] : [sentences.join('. ')]
}

/** A period in which clients have stopped coming. Their work may be done, but a fault in front of the logs looks the same. */
interface ClientSilence {
  readonly seconds: number
  /** The websites. Empty for the whole cluster. */
  readonly names: readonly string[]
}

/**
 * Finds whether clients have stopped coming, to the whole cluster or to some websites.
 * All directors count, because after a failover only the former one has seen the clients.
 */
function findSilence(parts: ClusterParts): ClientSilence | undefined {
  const ofAll: number = measureSilence(parts.trees.flatMap(listTreeTraffic).map(({ traffic }) => traffic))
  if (ofAll > 0) return { seconds: ofAll, names: [] }
  const silent = listActiveTrees(parts).flatMap(({ pools, websites }) =>
    pools.flatMap((pool): ClientSilence | [] => {
      const seconds: number = measureSilence(listPoolTraffic(pool))
      return seconds === 0 ? [] : { seconds, names: nameWebsites(websites, new Set([pool.name])) }
    }),
  )
  const names: string[] = unique(silent.flatMap(silence => silence.names))
  return names.length === 0
    ? undefined
    : { seconds: Math.min(...silent.map(silence => silence.seconds)), names }
}

function describeSilence({ seconds, names }: ClientSilence): string {
  const only: string = names.length === 0 ? 'Only' : `For ${joinWords(names, 2)}, only`
  return `${only} test requests were seen ${describeWindow(seconds)}, although real clients came earlier`
}

/** Describes a notable share of 4xx responses. They may come from scanners, or from a fault that the checks cannot prove. */
function describeRejected(all: readonly ServiceTraffic[], { requests }: TimeBucket): string[] {
  const weigh = ({ traffic }: ServiceTraffic): number =>
    (traffic.rejected?.share ?? 0) * sumPresent(traffic).requests
  const [max] = [...Map.groupBy(all, ({ traffic }) => traffic.rejected?.code)]
    .map(([code, own]) => ({ code, share: sumOf(own, weigh) / requests }))
    .sort((one, other) => other.share - one.share)
  const isWide: boolean = all.some(({ traffic }) => traffic.rejected?.isWide)
  return max && (max.share >= defaultFailureThreshold || (isWide && max.share > 0))
    ? [
        `${Math.max(1, Math.round(100 * max.share))} % got status ${max.code}, which has not counted as a failure`,
      ]
    : []
}

function sum(all: readonly ServiceTraffic[]): TimeBucket {
  return sumBuckets(all.map(({ traffic }) => sumPresent(traffic)))
}

function describeRequests(whole: TimeBucket, all: readonly ServiceTraffic[]): string[] {
  const { requests, failed, seconds } = whole
  const amount: string = `${formatCount(requests)} ${plural(requests, 'request', 'requests')} ${describeWindow(seconds)}`
  const rejected: string[] = describeRejected(all, whole)
  // Clients that get a 4xx would not agree with "none".
  if (rejected.length > 0)
    return [failed === 0 ? amount : `${amount}, ${formatCount(failed)} failed`, ...rejected]
  const numbers: string = `${amount}, ${failed === 0 ? 'none' : formatCount(failed)} failed`
  const ends = all.flatMap(({ traffic }) => traffic.stretches.find(stretch => stretch.failed > 0)?.age ?? [])
  const since: number = Math.min(...ends)
  return [failed > 1 && since >= 2 ? `${numbers}, but none ${describeWindow(since)}` : numbers]
}
