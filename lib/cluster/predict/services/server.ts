/** Predicts what happens if a server dies: a real server of IPVS, a backend of a proxy, or a host with several of them. */

import { groupAlike } from '@lvs/host/data'
import { elsewhere, fix, inspect } from '@lvs/host/findings'
import {
  isDnsServiceKey,
  type PlacedPool,
  type PredictedServiceImpact,
  type SimulatedServer,
} from '@lvs/host/simulation'
import type { Gap } from '@lvs/plugin'
import { count, joinWords, plural } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { Cluster } from '#model/cluster.ts'
import type { Concern } from '#model/problem.ts'
import { judgeRemoval } from '../other-servers.ts'
import {
  type Assumption,
  countBroken,
  makePrediction,
  type Prediction,
  sortConcerns,
  type WhatIfQuestion,
} from '../prediction.ts'
import { judgeSuccessors } from '../replicas.ts'
import {
  aboutServices,
  explainUnknownTable,
  formatSeconds,
  nameServices,
  setOnDirectors,
} from '../sentences.ts'
import { findTreePool, listActivePlaces, simulateServerLoss } from './lose.ts'
import { findLongestNotice, judgeGroups, judgeOutcomes } from './outcomes.ts'
import { doubtScripts } from './scripted-servers.ts'
import type { ServerOrHost } from './subjects.ts'

/** Predicts what the clients of the active directors get if a server stops responding. */
export function predictServerFailure(cluster: Cluster, host: ServerOrHost): Prediction {
  const loss: Prediction = predictLoss(cluster, host)
  const doubts: Concern[] = judgeTables(cluster, listActivePlaces(cluster, host))
  return { ...loss, concerns: sortConcerns([...loss.concerns, ...doubts]) }
}

/**
 * Predicts the loss of a server: its pools, the virtual servers of other programs, its replicas, and its UDP clients.
 * For an unknown IPVS table it uses the configuration, and leaves that doubt to its caller.
 */
export function predictLoss(cluster: Cluster, host: ServerOrHost): Prediction {
  const services: PredictedServiceImpact[] = simulateServerLoss(cluster, host)
  const question: WhatIfQuestion = { kind: 'fail', host: host.name }
  const { concerns: ofOthers, unseen } = judgeRemoval(cluster, host)
  const ofReplicas = judgeSuccessors(services, host, cluster)
  const places: PlacedPool[] = listActivePlaces(cluster, host)
  // True for an entry of this server whose health checks are all MISC_CHECKs.
  const isOnlyScripted = ({ address, real }: SimulatedServer): boolean =>
    host.addresses.includes(address) &&
    `${uniq(real?.checkers.map(({ type }) => type) ?? [])}` === 'MISC_CHECK'
  return makePrediction(question, {
    outcome:
      services.length === 0 && ofOthers.length > 0
        ? 'no known health check notices it'
        : describeLoss(services, host, cluster),
    concerns: [
      ...ofOthers,
      ...judgeOutcomes(cluster, services, host.name),
      ...ofReplicas.concerns,
      ...judgeFlows(services, host.name),
      ...doubtScripts(cluster, host),
    ],
    services,
    broken: cluster.isFilesOnly || ofOthers.length > 0 ? undefined : countBroken(services),
    unseen: [...unseen, ...listAbridged(places), ...ofReplicas.unseen],
    assumptions: places.some(({ pool }) => pool.members.some(isOnlyScripted)) ? [miscCheckWorks] : [],
  })
}

const miscCheckWorks: Assumption = {
  claim: 'each MISC_CHECK notices the death of its real server',
  detail: 'its script fails then',
  test: inspect('Drain a real server, stop its service, and check that lvs-checks status reports it as down'),
}

/** Describes what the balancers do about a dead server. An impact without `pool` is one of IPVS, any other one of a proxy. */
function describeLoss(
  serviceImpacts: readonly PredictedServiceImpact[],
  subject: ServerOrHost,
  cluster: Cluster,
): string {
  if (serviceImpacts.some(({ cause }) => cause === 'leader'))
    return 'the database chooses a new leader. Until then, writes fail'
  const { simulated = [], named = [] } = Object.groupBy(serviceImpacts, ({ pool }) =>
    pool === undefined ? 'simulated' : 'named',
  )
  const changedPools = named.filter(losesServer)
  if (changedPools[0] === undefined) return describeRemoval(simulated, subject) + describeMeantime(simulated)
  const { name = 'the proxy', noun = 'server' } = findTreePool(cluster, changedPools[0])?.balancer ?? {}
  const left: string[] = uniq(changedPools.flatMap(({ after }) => after))
  const seconds: number = findLongestNotice(changedPools)
  const time: string = Number.isFinite(seconds) ? ` within ${formatSeconds(seconds)}` : ''
  const text: string =
    left.length === 0
      ? `no ${noun} remains`
      : `${name} sends its clients to ${joinWords(left, 3)}${time}${describeMeantime(changedPools)}`
  return simulated.length === 0 ? text : `${describeRemoval(simulated, subject)}; ${text}`
}

/** Describes what clients notice while the balancer still uses the dead server. */
function describeMeantime(serviceImpacts: readonly PredictedServiceImpact[]): string {
  const changed = serviceImpacts.filter(losesServer)
  if (!changed.some(({ outcome }) => outcome === 'served')) return ''
  if (changed.some(({ isTriedAgain }) => isTriedAgain))
    return '. But it keeps trying the dead one, so some requests wait or fail'
  return `. ${Number.isFinite(findLongestNotice(changed)) ? 'Until then' : 'At first'}, some requests wait or fail`
}

/** Describes the removal, such as `health checks remove web2 within 5 s, and 3 real servers remain`. */
function describeRemoval(
  services: readonly PredictedServiceImpact[],
  { name, addresses }: ServerOrHost,
): string {
  const impacts = services.filter(
    ({ before, noticed }) => noticed || before.some(each => addresses.includes(each)),
  )
  if (impacts.length === 0) return `${name} gets no new clients anyway`
  const seconds: number = findLongestNotice(impacts)
  const counts = impacts.map(({ after, outcome }) => (outcome === 'sorry server' ? 0 : after.length))
  const min = counts.reduce((one, other) => Math.min(one, other))
  const rest = `${counts.some(number => number > min) ? 'at least ' : ''}${count(min, 'real server')} ${plural(min, 'remains', 'remain')}`
  return Number.isFinite(seconds)
    ? `health checks remove ${name} within ${formatSeconds(seconds)}, and ${rest}`
    : rest
}

/** Returns a doubt for each director that has not sent its IPVS table, so that the simulation had to use its configuration. */
export function judgeTables({ isFilesOnly }: Cluster, places: readonly PlacedPool[]): Concern[] {
  const unread = places.filter(({ director }) => !isFilesOnly && director.table === undefined)
  return groupAlike(unread, ({ director }) => director).map(own => {
    const { name } = own[0].director
    const pools = own.map(({ pool }) => pool)
    const { describe, ...doubt } = explainUnknownTable(name)
    return {
      ...doubt,
      state: 'UNKNOWN',
      text: describe(nameServices(pools)),
      about: aboutServices(pools, name),
    }
  })
}

function listAbridged(places: readonly PlacedPool[]): Gap[] {
  const names = new Set(places.flatMap(({ director: { name, model } }) => (model.isAbridged ? name : [])))
  return [...names].map(name => ({
    subject: `inhibit_on_failure, uthreshold and the times of the health checks on ${name}`,
    reason: 'its description lacks them',
    actions: [],
  }))
}

/**
 * Reports UDP clients that stay on a dead real server. UDP has no handshake that fails, so a client that keeps its port also
 * keeps its entry. For DNS that is only advice, because resolvers use a new port for each query.
 */
function judgeFlows(serviceImpacts: readonly PredictedServiceImpact[], server: string): Concern[] {
  const keyOf = ({ flows, key }: PredictedServiceImpact) => flows && `${flows} ${isDnsServiceKey(key)}`
  return judgeGroups(serviceImpacts, keyOf, group => {
    const [{ director, flows, key }] = group
    const clients = `UDP clients of ${nameServices(group)} that keep their port`
    const expire = setOnDirectors([['net.ipv4.vs.expire_nodest_conn', 1]])
    const remove = elsewhere(fix('Remove inhibit_on_failure on all directors'))
    // `flows`: with `stay`, the clients remain as long as they send. With `wait`, until their entries expire after the default
    // UDP timeout of IPVS. With `may wait`, the sysctl that decides this is unknown.
    const words =
      flows === 'stay'
        ? {
            text: `${clients} stay on ${server}, and get no answer`,
            because:
              'inhibit_on_failure keeps it in the table, and each datagram renews the entry of its client',
            actions: [remove, ...expire],
          }
        : {
            text: `${clients} ${flows === 'wait' ? 'get' : 'may get'} no answer for up to 5 min`,
            because: `${director} drops their datagrams until their entries expire, unless net.ipv4.vs.expire_nodest_conn is 1`,
            actions: expire,
          }
    return {
      rule: 'clients-would-stay',
      state: flows === 'may wait' || isDnsServiceKey(key) ? 'OK' : 'CRITICAL',
      ...words,
      about: aboutServices(group, director),
      values: { cause: `flows ${flows}` },
    }
  })
}

/** True if a server no longer gets clients afterwards, or if a health check must notice its death (`noticed` is that time). */
function losesServer({ before, after, noticed }: PredictedServiceImpact): boolean {
  return noticed !== undefined || before.some(each => !after.includes(each))
}
