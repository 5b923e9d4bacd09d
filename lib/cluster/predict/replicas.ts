/**
 * Warns if a failover makes a database replica with old data the target of the writes, which loses data.
 * An earlier test of the failover does not change that.
 */

import { adviseOnReplication } from '@lvs/checks/rules'
import { namesOf } from '@lvs/host/data'
import { elsewhere, inspect } from '@lvs/host/findings'
import { describeReplication, isReplicationBroken } from '@lvs/host/requests'
import type { PredictedServiceImpact } from '@lvs/host/simulation'
import type { Gap } from '@lvs/plugin'
import { joinWords } from '@lvs/plugin/text'
import type { Cluster } from '#model/cluster.ts'
import { listReplicaGaps } from '#model/evaluate/replicas.ts'
import { nameService } from '#model/names.ts'
import type { Service } from '#model/parts.ts'
import type { Concern } from '#model/problem.ts'
import type { Replica } from '#wire/replication.ts'
import type { Move } from './moves.ts'
import { groupArrivals } from './path/standby-faults.ts'
import { aboutServices, cannotPredict } from './sentences.ts'
import type { ServerOrHost } from './services/subjects.ts'

/** The replicas of which one gets the writes of a service after an event. */
interface ReplicaTakeover {
  readonly service: Service
  readonly candidates: readonly Replica[]
}

interface Judged {
  readonly concerns: readonly Concern[]
  readonly unseen: readonly Gap[]
}

/** Judges the databases that run on the directors, and get the writes when a VIP moves there. */
export function judgeStandbyData(moves: readonly Move[], cluster: Cluster): Judged {
  return judgeSuccessions(listTakeovers(moves, cluster), cluster)
}

/** Judges the replicas behind a balancer that get the writes when a server is lost. */
export function judgeSuccessors(
  impacts: readonly PredictedServiceImpact[],
  lost: ServerOrHost,
  cluster: Cluster,
): Judged {
  return judgeSuccessions(listPromotions(impacts, lost, cluster), cluster)
}

function listTakeovers(moves: readonly Move[], { services }: Cluster): ReplicaTakeover[] {
  const databases: Service[] = services.filter(({ replicas }) => replicas.length > 0)
  if (databases.length === 0) return []
  return [...groupArrivals(moves)].flatMap(([host, vips]) =>
    databases.flatMap(service => {
      const candidates = service.replicas.filter(({ name, isOnDirector }) => isOnDirector && name === host)
      return vips.has(service.vip ?? '') ? { service, candidates } : []
    }),
  )
}

/**
 * Lists the replicas that may take over from a lost server. With the cause `leader`, the database chooses among all of them.
 * Otherwise they are the servers that the balancer begins to use, such as a backup. `before` and `after` get its clients.
 */
function listPromotions(
  impacts: readonly PredictedServiceImpact[],
  lost: ServerOrHost,
  { index }: Cluster,
): ReplicaTakeover[] {
  return impacts.flatMap(({ key, cause, before, after }) => {
    const [service] = index.findServices(key)
    if (service === undefined || service.replicas.length === 0) return []
    const added = new Set(
      after.filter(each => !before.includes(each)).flatMap(each => [each, index.nameOf(each)]),
    )
    const candidates = service.replicas.filter(
      ({ name, isOnDirector }) =>
        !isOnDirector && name !== lost.name && (cause === 'leader' || added.has(name)),
    )
    return { service, candidates }
  })
}

function judgeSuccessions(all: readonly ReplicaTakeover[], cluster: Cluster): Judged {
  const unknown: Replica[] = all.flatMap(({ candidates }) =>
    candidates.filter(({ state }) => state === 'unknown'),
  )
  return {
    concerns: all.flatMap(takeover => judgeSuccession(takeover, cluster)),
    unseen: listReplicaGaps(unknown),
  }
}

/** True if a replica misses writes. A desynced Galera node still receives all of them. */
function lacksWrites(replica: Replica): boolean {
  return isReplicationBroken(replica) && !replica.isDesynced
}

/**
 * Returns CRITICAL if each candidate lacks writes, and WARNING if some do.
 * If none does, it returns a doubt for a `late` one: it is starting, interrupted or behind, but does not count as broken.
 */
function judgeSuccession({ service, candidates }: ReplicaTakeover, { problems }: Cluster): Concern | [] {
  // A broken replica only counts if `status` reports one: --state may have switched that rule off.
  const isReported: boolean = problems.some(({ rule }) => rule === 'replica-outdated')
  const broken: Replica[] = isReported ? candidates.filter(lacksWrites) : []
  const late: Replica[] = candidates.filter(
    candidate => !lacksWrites(candidate) && !['follows', 'unknown'].includes(candidate.state),
  )
  const [first] = [...broken, ...late]
  if (first === undefined) return []
  const { name, protocol, isOnDirector } = first
  const because: string = `${name} ${describeReplication(first)}`
  const director: string | undefined = isOnDirector ? name : undefined
  const about = aboutServices([service], director)
  const target: string = nameService(service)
  if (broken.length === 0)
    return cannotPredict(because, [inspect('Wait until it replicates, and ask again')], {
      text: `it is unknown whether ${target} keeps its newest data`,
      about,
      values: { reason: 'replica not ready', director },
      isByDesign: true,
    })
  const names: string = joinWords(namesOf(broken), 3)
  const isCertain: boolean = broken.length === candidates.length
  return {
    rule: 'service-would-fail',
    state: isCertain ? 'CRITICAL' : 'WARNING',
    text: isOnDirector
      ? `${name} takes over ${target} with old data, so the newer writes are lost`
      : isCertain
        ? `no replica with the newest data is left for ${target}`
        : `${names} cannot become the leader of ${target} without losing data`,
    because,
    actions: [elsewhere(adviseOnReplication(protocol, first, name))],
    about,
    values: { reason: 'replica-outdated', director },
  }
}
