/** Predicts what happens if a server is stopped: a real server of IPVS, a backend of a proxy, or a host with several of them. */

import { keysOf } from '@lvs/host/data'
import { elsewhere, inspect } from '@lvs/host/findings'
import type { PredictedServiceImpact } from '@lvs/host/simulation'
import type { Cluster } from '#model/cluster.ts'
import type { Concern } from '#model/problem.ts'
import { doubtRemoval } from '../../other-servers.ts'
import { makePrediction, type Prediction, type WhatIfQuestion } from '../../prediction.ts'
import { makeGap } from '../../sentences.ts'
import { reportUncounted } from '../broken-connections.ts'
import { judgeTables, predictLoss } from '../server.ts'
import type { ServerOrHost } from '../subjects.ts'
import {
  advisePersistence,
  judgeClients,
  judgeLeading,
  judgeOrder,
  judgeOthers,
  judgeWeights,
} from './concerns.ts'
import { type DrainProgress, findDrainProgress } from './progress.ts'
import { listSteps } from './steps.ts'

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
