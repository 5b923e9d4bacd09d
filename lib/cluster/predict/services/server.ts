/**
 * Predicts what happens if a server dies or is stopped: a real server of IPVS, a backend of a proxy, or a host with several
 * of them.
 */

import { groupAlike, keysOf } from '@lvs/host/data'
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
import { doubtRemoval, judgeRemoval } from '../other-servers.ts'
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
  makeGap,
  nameServices,
  setOnDirectors,
} from '../sentences.ts'
import { reportUncounted } from './broken-connections.ts'
import { findTreePool, listActivePlaces, simulateServerLoss } from './lose.ts'
import { findLongestNotice, judgeGroups, judgeOutcomes } from './outcomes.ts'
import { doubtScripts } from './scripted-servers.ts'
import {
  advisePersistence,
  judgeClients,
  judgeLeading,
  judgeOrder,
  judgeOthers,
  judgeWeights,
} from './stop/concerns.ts'
import { type DrainProgress, findDrainProgress } from './stop/progress.ts'
import { listSteps } from './stop/steps.ts'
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

/**
 * Predicts whether the service of a server may be stopped. It is only OK if no client is affected, so a script can wait for it.
 * It combines the concerns about the death of the server with those about its drain. In `progress`, `uses` are its pools in any
 * balancer, `shares` its virtual servers of IPVS, and `leading` the pools in which it is the leader of a database.
 */
export function predictServerStop(cluster: Cluster, host: ServerOrHost): Prediction {
  const { name, addresses } = host
  const { isFilesOnly } = cluster
  const question: WhatIfQuestion = { kind: 'stop', host: name }
  const progress = findDrainProgress(cluster, host)
  // The doubt about virtual servers that keepalived does not provide. `true` selects the advice for a planned stop.
  const ofOtherPrograms: Concern[] = doubtRemoval(cluster, host, true)
  if (ofOtherPrograms.length > 0 && progress.uses.length === 0)
    return makePrediction(question, {
      outcome: `keepalived does not manage ${name}`,
      concerns: ofOtherPrograms,
    })
  const { services, concerns, unseen } = predictLoss(cluster, host)
  const ask = inspect('Ask the directors: run the command without --files-only')
  const unreadTables = isFilesOnly
    ? [reportUncounted(`files do not show the connections of ${name}`, { realServers: addresses }, ask)]
    : judgeTables(cluster, progress.shares)
  const isSeen = unreadTables.length === 0
  // True unless the agent of a real server should have shown whether its service runs and its VIPs are bound, but has not.
  // A backend of a proxy needs no such report: it has no addresses, or is in no virtual server.
  const isReported =
    isFilesOnly ||
    addresses.length === 0 ||
    (progress.shares.length === 0 && progress.uses.length > 0) ||
    (progress.binding !== 'unknown' && progress.service !== 'unknown')
  const check = elsewhere(inspect(`On ${name}, run`, 'check_lvs_realserver'))
  const gap = makeGap(`the service and the VIPs on ${name}`, 'no agent has reported them', check)
  return makePrediction(question, {
    outcome: describeProgress(progress, isSeen),
    concerns: [
      ...ofOtherPrograms,
      ...judgeOrder(progress),
      ...judgeLeading(progress),
      ...concerns.filter(concern => !isOmittedForStop(concern, progress)),
      // For the leader of a database, the advice of `judgeWeights` to drain first would cause an outage.
      ...(progress.leading.some(({ isCertain }) => isCertain) ? [] : judgeWeights(progress, services)),
      ...(isFilesOnly ? [] : judgeClients(progress)),
      ...judgeOthers(progress, cluster),
      ...(concerns.some(({ values }) => values?.cause === 'persistence') ? [] : advisePersistence(progress)),
      ...unreadTables,
    ],
    services,
    broken: isSeen ? progress.open : undefined,
    steps: listSteps(progress, {
      isSeen,
      short: services.filter(isLeftShort),
      hasStandby: cluster.instances.length > 0 && cluster.directors.length > 1,
    }),
    unseen: isReported ? unseen : [...unseen, gap],
  })
}

/**
 * True for a concern about the death of the server that a planned stop omits: a backend of a proxy without a health check,
 * which a drain avoids, and the concerns that have their own wording: other programs, a leader, and UDP flows after a drain.
 */
function isOmittedForStop({ values, about }: Concern, { serving, leading }: DrainProgress): boolean {
  if (values?.outcome === 'some fail' && values.cause === 'no health check')
    return about.backEnds !== undefined
  const servicesOfLeader = new Set(
    leading.flatMap(({ isCertain, services }) => (isCertain ? keysOf(services) : [])),
  )
  const isOfLeader: boolean =
    values?.outcome !== undefined && about.services?.every(key => servicesOfLeader.has(key)) === true
  // After a drain, judgeClients() counts the UDP flows that are left.
  const isOfFlows: boolean = values?.cause?.startsWith('flows') === true
  return values?.reason === 'other program' || isOfLeader || (isOfFlows && serving.length === 0)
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
function judgeTables({ isFilesOnly }: Cluster, places: readonly PlacedPool[]): Concern[] {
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

/** True if the other servers of a pool cannot serve its clients without this one. */
function isLeftShort({ outcome, was, cause }: PredictedServiceImpact): boolean {
  return outcome !== was && (outcome === 'no server' || outcome === 'sorry server' || cause === 'threshold')
}

function describeProgress({ host, uses, open, flows, sticky }: DrainProgress, isSeen: boolean): string {
  if (uses.length === 0) return `no running director has ${host.name} as a real server`
  if (uses.some(({ isActive, isServing }) => isActive && isServing))
    return `${host.name} still gets new clients`
  if (!isSeen || open === undefined) return `${host.name} should get no new clients`
  const isIdle = open + flows + sticky.length === 0
  return `${host.name} gets no new clients, ${isIdle ? 'and has no open connections' : 'but still has some from before'}`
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
