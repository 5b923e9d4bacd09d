/** What a verdict about clients rests on. */
import {
  ownRequests,
  type Stretch,
  sumPresent,
  sumStretches,
  usualLimit,
} from '../../../balancers/traffic/traffic.ts'
import { describeWindow } from '../../../balancers/traffic/words.ts'
import { listServing, type Server } from '../../../balancers/tree.ts'
import { formatCount } from '../../../core/limits.ts'
import { joinWords, plural } from '../../../core/text.ts'
import { findSilence, type Silence } from '../../diagnose/traffic-doubts.ts'
import type { Cluster } from '../../model/cluster.ts'
import { listAsked } from '../../model/group/harms.ts'
import type { OwnTree, Service } from '../../model/parts.ts'
import { listActiveTrees, listSeen, type Seen } from '../../model/traffic.ts'
import { listTargets } from './clients.ts'

/** `2,340 requests in the last minute, 2 failed`. At most one line. */
export function describeBasis(cluster: Cluster): string[] {
  const { ofAnswers = [], ofConnections = [] } = Object.groupBy(
    listActiveTrees(cluster).flatMap(listSeen),
    each => (each.traffic.source === 'connections' ? 'ofConnections' : 'ofAnswers'),
  )
  const [requests, connections] = [sum(ofAnswers), sum(ofConnections)]
  const isOwn: boolean =
    ofAnswers.every(({ traffic }) => traffic.source === 'counters') && requests.failed === 0
  const hasClients: boolean = requests.requests > (isOwn ? ownRequests : 0)
  const covered = new Set(hasClients ? ofAnswers.flatMap(({ services }) => services) : [])
  // Such a port only redirects.
  const lacksPool = ({ websites, pools }: Service): boolean =>
    hasClients && websites.length > 0 && pools.length === 0
  const unseen: Service[] = listAsked(cluster).filter(each => !covered.has(each.key) && !lacksPool(each))
  const lone: number = ofAnswers.reduce((all, { traffic }) => all + (traffic.lone ?? 0), 0)
  const servers: string[] = [...new Set(listActiveTrees(cluster).flatMap(listUnseenServers))]
  const silence: Silence | undefined = findSilence(cluster)
  const sentences = [
    silence ? describeSilence(silence) : [],
    hasClients ? describeRequests(requests, ofAnswers) : [],
    hasClients ? describeRejected(ofAnswers, requests) : [],
    hasClients && servers.length > 0 ? `No source shows the answers of ${joinWords(servers, 3)}` : [],
    unseen.length === 0 || silence?.names.length === 0
      ? []
      : `${hasClients ? `For ${listTargets(unseen)}, only` : 'Only'} our own ${plural(unseen.length, 'request was', 'requests were')} seen`,
    connections.requests > ownRequests
      ? `${formatCount(connections.requests)} connections have come ${describeWindow(connections.seconds)}, but no source shows their answers`
      : [],
    lone > 0 ? `Not counted: ${formatCount(lone)} errors of a single client that gets no page` : [],
  ].flat()
  return sentences.length === 0 ? [] : [sentences.join('. ')]
}

/** The real servers without an agent or a log, beside others that have both. */
function listUnseenServers({ pools }: OwnTree): string[] {
  const showsAnswers = ({ traffic = [] }: Server): boolean =>
    traffic.some(({ source }) => source === 'log' || source === 'counters')
  return pools.flatMap(pool =>
    pool.traffic === undefined && pool.servers.some(showsAnswers)
      ? listServing(pool).flatMap(each => (showsAnswers(each) ? [] : each.name))
      : [],
  )
}

function describeSilence({ seconds, names }: Silence): string {
  const only: string = names.length === 0 ? 'Only' : `For ${joinWords(names, 2)}, only`
  return `${only} our own requests were seen ${describeWindow(seconds)}, although clients came before`
}

/** These may be scanners, or a fault that the checks cannot prove. */
function describeRejected(all: readonly Seen[], { requests }: Stretch): string | [] {
  const weigh = ({ traffic }: Seen): number => (traffic.rejected?.share ?? 0) * sumPresent(traffic).requests
  const [most] = [...Map.groupBy(all, ({ traffic }) => traffic.rejected?.code)]
    .map(([code, own]) => ({ code, share: own.reduce((part, each) => part + weigh(each), 0) / requests }))
    .sort((one, other) => other.share - one.share)
  return most && most.share >= usualLimit
    ? `${Math.round(100 * most.share)} % got status ${most.code}, which has not counted as a failure`
    : []
}

function sum(all: readonly Seen[]): Stretch {
  return sumStretches(all.map(({ traffic }) => sumPresent(traffic)))
}

function describeRequests({ requests, failed, seconds }: Stretch, all: readonly Seen[]): string {
  const numbers: string = `${formatCount(requests)} ${plural(requests, 'request', 'requests')} ${describeWindow(seconds)}, ${failed === 0 ? 'none' : formatCount(failed)} failed`
  const ends = all.flatMap(({ traffic }) => traffic.stretches.find(each => each.failed > 0)?.age ?? [])
  const since: number = Math.min(...ends)
  return failed > 1 && since >= 2 ? `${numbers}, but none ${describeWindow(since)}` : numbers
}
