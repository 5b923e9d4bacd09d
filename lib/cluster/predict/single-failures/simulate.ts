/** Simulates every single failure, and turns the predictions into a short list of failover risks. */

import { isPaused } from '@lvs/balancers/pools'
import { groupAlike, type NonEmpty, orderBy } from '@lvs/host/data'
import { joinAbout } from '@lvs/host/findings'
import { simulateHealthyStart } from '@lvs/host/simulation'
import { type Gap, severity } from '@lvs/plugin'
import { gapLimit } from '@lvs/plugin/runner'
import { uniq } from 'es-toolkit/array'
import type { Cluster } from '#model/cluster.ts'
import type { Concern } from '#model/problem.ts'
import type { ReasonId } from '#rules/concerns.ts'
import type { FailoverRule } from '#rules/failover.ts'
import { predictFailures } from '../failures.ts'
import { findOutageSeconds } from '../moves.ts'
import { type Assumption, listAssumptions, listUnseen, type Prediction } from '../prediction.ts'
import { addAssumptions } from '../programs.ts'
import { findCause, unpredictable } from '../sentences.ts'

const maxConditions = 10

/** The reasons that lie in how one tracker is used. Each is the same failover risk on every director. */
const ofTracker: readonly (ReasonId | undefined)[] = [
  'weight',
  'nopreempt',
  'preempt delay',
  'tracker ignored',
  'not run',
  'finds itself',
]

interface PredictedConcern {
  readonly concern: Concern
  readonly prediction: Prediction
  readonly isPlanned: boolean
}

/** Summarizes predictions as failover risks. `isPlanned` returns true for a concern that only exists because of maintenance. */
export function makeOutlook(
  predictions: readonly Prediction[],
  isPlanned: (concern: Concern) => boolean = () => false,
): FailoverOutlook {
  const concerns = predictions.flatMap(prediction =>
    prediction.concerns.map(concern => ({ concern, prediction, isPlanned: isPlanned(concern) })),
  )
  // The prediction without a host is that of the present state, which is not a failure.
  const failures = predictions.filter(({ question }) => question.host !== '')
  const countFailures = (states: readonly string[]) =>
    failures.filter(prediction =>
      prediction.concerns.some(one => states.includes(one.state) && !one.isByDesign && !isPlanned(one)),
    ).length
  const outageSeconds = predictions.flatMap(({ vips }) =>
    vips.flatMap(vip => (vip.doubt ? [] : (findOutageSeconds(vip)?.most ?? []))),
  )
  const worstFirst = concerns.toSorted(orderBy(each => severity(each.concern.state)))
  return {
    failures: failures.length,
    unsafe: countFailures(['WARNING', 'CRITICAL']),
    unknown: countFailures(['UNKNOWN']),
    longestGap:
      outageSeconds.length === 0 ? undefined : outageSeconds.reduce((max, gap) => Math.max(max, gap)),
    weaknesses: groupAlike(worstFirst, identify).map(join),
    unseen: listUnseen(predictions).slice(0, gapLimit),
    assumptions: listAssumptions(predictions).slice(0, gapLimit),
  }
}

/**
 * Returns the key of a concern, without the hosts and numbers that change with the roles.
 * `values.reason` is the id of its reason. A concern about the outcome of a virtual server may have a `cause` instead.
 */
export function keyOf({ rule, about, values = {} }: Concern): string {
  const trackers = ofTracker.includes(values.reason) ? (about.trackers ?? []) : []
  return [rule, values.reason ?? values.cause ?? [], trackers].flat().join(' ')
}

/**
 * Returns the key by which concerns merge into one failover risk. `isByDesign` means that the cluster is built that way.
 * Those with the same director and reason merge: a dead standby makes several failures unsafe, each in another way.
 * Any others merge by their key, by what the clients of the service get (`outcome`), and by whether a quorum is lost.
 */
function identify({ concern, isPlanned }: PredictedConcern): string {
  const { state, isByDesign, values: { director, reason, outcome, quorum } = {} } = concern
  const kind = state === 'OK' || isByDesign ? 'advice' : state === 'UNKNOWN' ? 'doubt' : 'problem'
  const isOfDirector = director !== undefined && !ofTracker.includes(reason)
  return JSON.stringify([
    kind,
    isPlanned,
    isOfDirector ? [director, reason] : [keyOf(concern), outcome, quorum !== undefined],
  ])
}

function join(concerns: NonEmpty<PredictedConcern>): FailoverRisk {
  const [first] = concerns
  const conditions = uniq(concerns.map(({ prediction }) => prediction.condition))
  const about = joinAbout(uniq(concerns.map(({ concern }) => concern.about)))
  return {
    ...first.concern,
    // A test compares the ids of all concerns with the rules.
    rule: first.concern.rule as FailoverRule,
    conditions: conditions.slice(0, maxConditions),
    failures: conditions.length,
    about: { ...about, host: about.host ?? first.prediction.question.host },
    keys: uniq(concerns.map(({ concern }) => keyOf(concern))),
    isPlanned: first.isPlanned || undefined,
  }
}

/** What all single failures would do to a cluster. */
export interface FailoverOutlook {
  /** The number of simulated failures. */
  readonly failures: number
  /** The number of failures that have a problem. `unknown` counts those whose result is unknown. */
  readonly unsafe: number
  readonly unknown: number
  /** The longest time in seconds without a response, among the failures after which a director has the VIP again. */
  readonly longestGap?: number
  /** The failover risks, worst first. */
  readonly weaknesses: readonly FailoverRisk[]
  readonly unseen: readonly Gap[]
  readonly assumptions: readonly Assumption[]
}

/** A failover risk: one reason why some single failures are not safe. Its text is that of the first failure. */
export interface FailoverRisk extends Concern {
  readonly rule: FailoverRule
  /** The first few failures that show the risk, such as `chk_haproxy fails on lvs1`. */
  readonly conditions: readonly string[]
  readonly failures: number
  /** The keys of its concerns, which stay the same if the roles or the numbers change. */
  readonly keys: readonly string[]
  /** True if the risk only exists while a host is in maintenance. */
  readonly isPlanned?: true
}

/** The result if all directors are down. No failure is left to simulate, but that is not safe. */
const allDown: FailoverRisk = {
  ...unpredictable,
  conditions: [],
  failures: 0,
  text: 'no director answers, so the check cannot simulate a failure',
  actions: [findCause],
  about: {},
  values: { reason: 'host down' },
  keys: [unpredictable.rule],
}

/**
 * Simulates every single failure from the present state.
 * During maintenance, the risks that involve its hosts are marked `isPlanned`. A second simulation of the healthy cluster then
 * finds the risks that exist anyway, so that none begins or ends with a downtime.
 */
export function simulateFailures(cluster: Cluster): FailoverOutlook {
  if (cluster.situation.directors.every(({ keepalived }) => keepalived === 'host down'))
    return { ...makeOutlook([]), weaknesses: [allDown] }
  const predictions = addAssumptions(predictFailures(cluster), cluster)
  const involvesMaintenance = matchPlanned(cluster)
  if (involvesMaintenance === undefined) return makeOutlook(predictions)
  const presentOutlook = makeOutlook(
    predictions,
    concern => isProblem(concern) && involvesMaintenance(concern),
  )
  const unplannedKeys = new Set(
    presentOutlook.weaknesses.flatMap(({ keys, isPlanned }) => (isPlanned ? [] : keys)),
  )
  // The state that the loaded configurations lead to.
  const healthy: Cluster = {
    ...cluster,
    situation: simulateHealthyStart(cluster.situation.directors).after,
    problems: [],
    trees: [],
    services: cluster.services.map(service => ({ ...service, branches: [] })),
  }
  // From the healthy cluster, take only the certain problems that the present outlook does not show as unplanned already.
  const healthyOutlook = makeOutlook(
    predictFailures(healthy).map(prediction => ({
      ...prediction,
      concerns: prediction.concerns.filter(
        concern => isProblem(concern) && concern.state !== 'UNKNOWN' && !unplannedKeys.has(keyOf(concern)),
      ),
    })),
  )
  const healthyKeys = new Set(healthyOutlook.weaknesses.flatMap(({ keys }) => keys))
  return {
    ...presentOutlook,
    unsafe: Math.min(presentOutlook.failures, presentOutlook.unsafe + healthyOutlook.unsafe),
    weaknesses: [
      ...healthyOutlook.weaknesses,
      // A risk that the healthy cluster has too is listed only once, and not as planned.
      ...presentOutlook.weaknesses.filter(({ keys }) => !keys.every(key => healthyKeys.has(key))),
    ],
  }
}

function isProblem({ state, isByDesign }: Concern): boolean {
  return state !== 'OK' && !isByDesign
}

/**
 * Returns the test for concerns in which a host in maintenance takes part. undefined without maintenance.
 * With a director in maintenance, all concerns match. Otherwise each service of a concern must have a server in maintenance:
 * a real server, or a backend that is switched off or draining in the pools of a proxy (`branches`).
 */
function matchPlanned(cluster: Cluster): ((concern: Concern) => boolean) | undefined {
  const { planned, directors, realServers, services, trees } = cluster
  const paused = new Set(planned)
  for (const { servers } of trees.flatMap(({ pools }) => pools))
    for (const { name } of servers.filter(isPaused)) paused.add(name)
  if (paused.size === 0) return undefined
  if (directors.some(({ isPlanned }) => isPlanned)) return () => true
  const addresses = new Set(realServers.flatMap(server => (server.isPlanned ? server.addresses : [])))
  const keys = new Set(
    services.flatMap(({ key, servers, branches }) =>
      servers.some(({ address }) => addresses.has(address)) ||
      branches.some(({ pools }) => pools.some(pool => pool.servers.some(({ name }) => paused.has(name))))
        ? key
        : [],
    ),
  )
  return ({ about: { services: own = [] } }) => own.length > 0 && own.every(each => keys.has(each))
}
