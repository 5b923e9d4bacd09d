/** The part of check_lvs_failover that `status` and `--about redundancy` report. */

import { isPaused } from '@lvs/checks/balancers'
import { fix } from '@lvs/checks/core'
import type { Gap } from '@lvs/plugin'
import { joinWords } from '@lvs/plugin/text'
import { type Cluster, hasConfiguration } from '#model/cluster.ts'
import type { Director } from '#model/parts.ts'
import type { Concern } from '#model/problem.ts'
import { listProxyTrees } from '#model/trees.ts'
import { contradictsRoles, listGeneralDoubts } from '#predict/doubts.ts'
import { predictFailures, predictServerFailures } from '#predict/failures.ts'
import { makeOutlook, type Outlook, type Weakness } from '#predict/outlook/outlook.ts'
import type { Prediction } from '#predict/prediction.ts'
import { adviseUpgrade, makeGap } from '#predict/words.ts'
import { hasTrait } from '#rules/rule-index.ts'
import { gatewaysOf } from '#simulation/ipvs/gateways.ts'
import { repeatsFault } from './repeats.ts'
import { listMovingVips, listUnsettledVips, type UnsettledVips } from './unsettled-vips.ts'

/** Only the weaknesses that alarm. */
export interface FailoverRisks extends Pick<Outlook, 'weaknesses' | 'unseen'> {
  /** Keys of weaknesses that this run can neither show nor rule out. */
  readonly undecided?: readonly string[] | 'all'
  /** Somebody works on a director, so a new weakness may be over in a moment. */
  readonly isChanging?: boolean
}

const subject = 'the next failover'
const noTime: Gap = { subject, reason: 'no time was left', actions: [fix('Use a larger -t')] }

/** The weaknesses that do not follow from a fault. undefined if the snapshot has nothing to predict from. */
export function findFailoverRisks(observed: Cluster): FailoverRisks | undefined {
  const { directors, isLate, problems, accepted } = observed
  if (!hasConfiguration(observed) || observed.isOnlyConfiguration) return undefined
  if (directors.length < 2) return { weaknesses: [], unseen: [] }
  if (isLate) return { weaknesses: [], unseen: [noTime], undecided: 'all' }
  const older = directors.flatMap(each => (isOlder(each, observed) ? each.name : []))
  if (older.length > 0) return { weaknesses: [], unseen: [describeOlder(joinWords(older, 3))] }

  // Such problems would leave each prediction in doubt. listUnsettledVips() limits that to their VIPs.
  const cluster: Cluster = { ...observed, problems: problems.filter(each => !contradictsRoles(each)) }
  const unsettled: UnsettledVips[] = [...listUnsettledVips(observed)]
  const played: Prediction[] = selectConcerns(
    predictAsConfigured(cluster, unsettled),
    ({ rule }) => !accepted.includes(rule),
  )
  const repeated = new Set(
    played.flatMap(({ concerns }) => concerns.filter(each => repeatsFault(each, problems))),
  )
  const { weaknesses } = makeOutlook(selectConcerns(played, each => !repeated.has(each)))
  const doubts: Weakness[] = weaknesses.filter(({ state }) => state === 'UNKNOWN')
  const isChanging: boolean = directors.some(each => isWorkedOn(each, observed))
  const mayHide: boolean =
    isChanging ||
    unsettled.length + repeated.size > 0 ||
    problems.some(
      ({ place, state, rule }) =>
        place === 'director' && state === 'UNKNOWN' && !hasTrait(rule, 'of monitoring'),
    ) ||
    (problems.length > 0 && doubts.some(({ isByDesign }) => !isByDesign))
  const isSyncOpen: boolean = isSyncUnproven(cluster) && !accepted.includes('sync-would-not-help')
  return {
    isChanging,
    undecided: mayHide ? 'all' : isSyncOpen ? ['sync-would-not-help'] : [],
    weaknesses: weaknesses.filter(
      ({ state, isByDesign }) => !isByDesign && ['WARNING', 'CRITICAL'].includes(state),
    ),
    unseen: listUnseen(unsettled, doubts, cluster),
  }
}

function selectConcerns(
  predictions: readonly Prediction[],
  isKept: (concern: Concern) => boolean,
): Prediction[] {
  return predictions.map(each => ({ ...each, concerns: each.concerns.filter(isKept) }))
}

/** Only the first reason. */
function listUnseen(
  [unsettled]: readonly UnsettledVips[],
  [doubt]: readonly Weakness[],
  cluster: Cluster,
): Gap[] {
  const name: string = cluster.instances.length === 0 ? 'the loss of a director' : subject
  if (unsettled !== undefined) return [makeGap(name, unsettled.reason)]
  if (doubt === undefined) return []
  const { text, because = text, actions, values } = doubt
  // A fault already shows why a host is silent, and what helps.
  const silent = cluster.problems.find(({ host, state }) => host === values?.director && state === 'UNKNOWN')
  return [silent ? makeGap(name, `${silent.host} was not fully checked`) : makeGap(name, because, actions[0])]
}

/** Somebody works on this director. An edited file only counts until its missing reload is a fault. */
function isWorkedOn({ name, isPlanned, next }: Director, { weighed }: Cluster): boolean {
  const isOverdue: boolean = weighed.some(
    ({ host, breaks }) => host === name && breaks?.includes('loaded file'),
  )
  return isPlanned || (next !== undefined && !isOverdue)
}

/** Its agent works, but does not describe the trackers. */
function isOlder({ name, description, model, isUp }: Director, { problems }: Cluster): boolean {
  if (description !== undefined)
    return model.instances.some(({ candidate }) => candidate?.conduct === undefined)
  return isUp.or(true) && !problems.some(({ host, state }) => host === name && state === 'UNKNOWN')
}

/** The loss of a server does not depend on the election, so it is played for all VIPs. */
function predictSettled(cluster: Cluster, unsettled: readonly UnsettledVips[]): Prediction[] {
  if (unsettled.length === 0) return predictFailures(cluster)
  const ofServers: Prediction[] = listGeneralDoubts(cluster).length > 0 ? [] : predictServerFailures(cluster)
  if (unsettled.some(({ vips }) => !vips?.length)) return ofServers
  const moving: ReadonlySet<string> = listMovingVips(unsettled, cluster)
  // With NAT, a service also needs the VIP of its gateway.
  const hasMovingGateway = (key: string): boolean =>
    cluster.directors.some(({ model }) =>
      gatewaysOf(model)
        .get(key)
        ?.some(vip => moving.has(vip)),
    )
  const isSettled = ({ about: { vips = [], services = [] } }: Concern): boolean =>
    vips.some(vip => !moving.has(vip)) && !services.some(hasMovingGateway)
  return [...selectConcerns(predictFailures(cluster), isSettled), ...ofServers]
}

/** check_ipvs_drift reports each table that differs from its configuration. It knows when that is only a matter of seconds. */
function predictAsConfigured(cluster: Cluster, unsettled: readonly UnsettledVips[]): Prediction[] {
  const directors = cluster.situation.directors.map(({ table: _, ...each }) => each)
  const draining = new Set(
    cluster.services.flatMap(({ key, servers }) => (servers.some(({ weight }) => weight === 0) ? key : [])),
  )
  for (const { servers, services } of listProxyTrees(cluster).flatMap(({ pools }) => pools))
    if (servers.some(each => isPaused(each) || cluster.planned.includes(each.name)))
      for (const key of services) draining.add(key)
  // A back end is drained on one director after the other.
  const isLasting = ({ rule, about: { services = [], backEnds } }: Concern) =>
    rule !== 'table-unknown' &&
    !(
      (hasTrait(rule, 'of draining') || (backEnds && rule === 'fewer-servers-would-remain')) &&
      services.every(key => draining.has(key))
    )
  return selectConcerns(predictSettled({ ...cluster, situation: { directors } }, unsettled), isLasting)
}

/** Only connections show whether their copies arrive. A quiet hour must not end the alarm. */
function isSyncUnproven({ situation: { directors } }: Cluster): boolean {
  return directors.every(
    ({ model, kernel }) => model.global.syncDaemon !== undefined && !kernel?.sample?.endedCopies,
  )
}

function describeOlder(names: string): Gap {
  return {
    subject,
    reason: `the trackers of ${names} are unknown`,
    actions: [adviseUpgrade(names)],
  }
}
