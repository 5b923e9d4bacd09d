/**
 * Simulates each single failure of a cluster and keeps the failover risks that do not merely repeat a present fault.
 * This is the part of check_lvs_failover that `status` and `--about redundancy` report.
 * A concern is one thing that would be wrong after a simulated failure, and a problem is wrong at present.
 * `situation` is the state from which the simulation starts. `.or(x)` reads an observed value, and gives x if it is unknown.
 */

import { isPaused } from '@lvs/balancers/pools'
import { namesOf } from '@lvs/host/data'
import { fix } from '@lvs/host/findings'
import { type SimulatedCluster, type SimulatedDirector, simulateEvent } from '@lvs/host/simulation'
import type { Gap } from '@lvs/plugin'
import { joinWords } from '@lvs/plugin/text'
import { type Cluster, hasConfiguration } from '#model/cluster.ts'
import type { Director, Vip } from '#model/parts.ts'
import type { Concern } from '#model/problem.ts'
import { addFollowers } from '#model/situation.ts'
import { listProxyTrees } from '#model/trees.ts'
import { contradictsRoles, listGeneralDoubts } from '#predict/doubts.ts'
import { predictDirectorFailures, predictFailures, predictServerFailures } from '#predict/failures.ts'
import { findSimulated } from '#predict/moves.ts'
import type { Prediction } from '#predict/prediction.ts'
import { adviseUpgrade, makeGap } from '#predict/sentences.ts'
import {
  type FailoverOutlook,
  type FailoverRisk,
  keyOf,
  makeOutlook,
} from '#predict/single-failures/simulate.ts'
import type { FailoverRule } from '#rules/failover.ts'
import { hasTrait } from '#rules/rule-index.ts'
import { lacksBackends, repeatsFault } from './repeated-faults.ts'
import { listUnsettledRoles } from './unsettled-roles.ts'

/** The failover risks that raise an alarm (`weaknesses`), and what could not be predicted (`unseen`). */
export interface FailoverRisks extends Pick<FailoverOutlook, 'weaknesses' | 'unseen'> {
  /** The keys of the failover risks that this run can neither show nor rule out. An open alarm about them does not end. */
  readonly undecided?: readonly string[] | 'all'
  /** True if somebody works on a director. */
  readonly isChanging?: boolean
  /** The keys of the risks in which such a director takes part. They may be over in a moment. */
  readonly waiting?: ReadonlySet<string>
}

const subject = 'the next failover'
const noTime: Gap = { subject, reason: 'no time was left', actions: [fix('Use a larger -t')] }

/**
 * Finds the failover risks that do not follow from a fault. Returns undefined if the snapshot has nothing to predict from.
 * It simulates the failures, and drops the concerns whose rule the site file turns off (`accepted`) or that repeat a fault.
 * `isLate`: the run has no time left. A single director has no failover, so it gets no gap.
 */
export function findFailoverRisks(observed: Cluster): FailoverRisks | undefined {
  const { directors, isLate, problems, accepted } = observed
  if (!hasConfiguration(observed) || observed.isOnlyConfiguration) return undefined
  if (isLate) return { weaknesses: [], unseen: directors.length < 2 ? [] : [noTime], undecided: 'all' }

  // Omit the problems in which VIPs do not follow the roles, because they would leave each prediction in doubt.
  const cluster: Cluster = { ...observed, problems: problems.filter(problem => !contradictsRoles(problem)) }
  const [unsettled] = listUnsettledRoles(observed)
  const predictions: Prediction[] = selectConcerns(
    predictAsConfigured(cluster, unsettled === undefined),
    ({ rule }) => !accepted.includes(rule),
  )
  const repeated = new Set(
    predictions.flatMap(({ concerns }) => concerns.filter(concern => repeatsFault(concern, problems))),
  )
  const kept: Prediction[] = selectConcerns(predictions, concern => !repeated.has(concern))
  const { weaknesses: risks } = makeOutlook(kept)
  const doubts: FailoverRisk[] = risks.filter(({ state }) => state === 'UNKNOWN')
  const workedOn: string[] = namesOf(directors.filter(director => isWorkedOn(director, observed)))
  const outdatedAgents: string[] = namesOf(directors.filter(director => hasOutdatedAgent(director, observed)))
  // True if a risk may be hidden: by unsettled roles, work on a director, a repeated fault, a director that was not fully checked
  // (a lost source of the monitoring does not count), or an uncertain prediction beside any problem.
  const mayHide: boolean =
    unsettled !== undefined ||
    workedOn.length + repeated.size > 0 ||
    problems.some(
      ({ place, state, rule }) =>
        place === 'director' && state === 'UNKNOWN' && !hasTrait(rule, 'of monitoring'),
    ) ||
    (problems.length > 0 && doubts.some(({ isByDesign }) => !isByDesign))
  const unproven: FailoverRule[] = isSyncUnproven(cluster) ? ['sync-would-not-help'] : []
  return {
    isChanging: workedOn.length > 0,
    waiting: listRiskKeys(kept).difference(
      listRiskKeys(selectConcerns(kept, (concern, prediction) => !involves(prediction, concern, workedOn))),
    ),
    undecided: mayHide ? 'all' : unproven.filter(rule => !accepted.includes(rule)),
    weaknesses: risks.filter(isRisk),
    unseen: directors.length < 2 ? [] : listUnseen(outdatedAgents, unsettled, doubts, cluster),
  }
}

/** True if a concern is certain, and does not result from how the cluster is built. */
function isRisk({ state, isByDesign }: Concern): boolean {
  return !isByDesign && (state === 'WARNING' || state === 'CRITICAL')
}

function listRiskKeys(predictions: readonly Prediction[]): Set<string> {
  return new Set(predictions.flatMap(({ concerns }) => concerns.filter(isRisk).map(keyOf)))
}

/** True if one of these directors fails in a prediction, has its clients before or after it, or is the reason for its concern. */
function involves(
  { question, vips, services }: Prediction,
  { values }: Concern,
  hosts: readonly string[],
): boolean {
  return hosts.some(
    host =>
      [question.host, values?.director].includes(host) ||
      vips.some(({ before, after }) => before.includes(host) || after.includes(host)) ||
      services.some(({ director }) => director === host),
  )
}

function selectConcerns(
  predictions: readonly Prediction[],
  isKept: (concern: Concern, prediction: Prediction) => boolean,
): Prediction[] {
  return predictions.map(prediction => ({
    ...prediction,
    concerns: prediction.concerns.filter(concern => isKept(concern, prediction)),
  }))
}

/**
 * Returns the gap that says why a failover cannot be fully predicted: an outdated agent, unsettled roles, or an uncertain risk.
 */
function listUnseen(
  outdatedAgents: readonly string[],
  unsettled: string | undefined,
  [doubt]: readonly FailoverRisk[],
  cluster: Cluster,
): Gap[] {
  const names: string = joinWords(outdatedAgents, 3)
  if (outdatedAgents.length > 0)
    return [makeGap(subject, `the trackers of ${names} are unknown`, adviseUpgrade(names))]
  const name: string = cluster.instances.length === 0 ? 'the loss of a director' : subject
  if (unsettled !== undefined) return [makeGap(name, unsettled)]
  if (doubt === undefined) return []
  const { text, because = text, actions, values } = doubt
  // A fault already shows why a host is silent, and what helps.
  const silent = cluster.problems.find(({ host, state }) => host === values?.director && state === 'UNKNOWN')
  return [silent ? makeGap(name, `${silent.host} was not fully checked`) : makeGap(name, because, actions[0])]
}

/**
 * True if somebody works on this director: it is in maintenance, or has an edited file that is not loaded (`next`).
 * That file only counts until its missing reload is a fault.
 */
function isWorkedOn({ name, isPlanned, next }: Director, { weighed }: Cluster): boolean {
  const isOverdue: boolean = weighed.some(
    ({ host, breaks }) => host === name && breaks?.includes('loaded file'),
  )
  return isPlanned || (next !== undefined && !isOverdue)
}

/** True if the agent of this director works, but sends no description, or one without the details of the trackers (`conduct`). */
function hasOutdatedAgent({ name, description, model, isUp }: Director, { problems }: Cluster): boolean {
  if (description !== undefined)
    return model.instances.some(({ candidate }) => candidate?.conduct === undefined)
  return isUp.or(true) && !problems.some(({ host, state }) => host === name && state === 'UNKNOWN')
}

/**
 * Predicts each single failure while the roles are broken or changing, or nothing if every prediction would be in doubt.
 * It only keeps the concerns that would remain after the roles are repaired. The loss of a server does not depend on the roles.
 */
function predictLasting(cluster: Cluster): Prediction[] {
  if (listGeneralDoubts(cluster).length > 0) return []
  const situation: SimulatedCluster = repairRoles(cluster)
  const afterRepair: Set<string> = listRiskKeys(predictDirectorFailures({ ...cluster, situation }))
  const isVacant = ({ holders, isCertain }: Vip): boolean => isCertain && holders.length === 0
  const isLasting = (concern: Concern, { question }: Prediction): boolean => {
    const { about, values } = concern
    // A VIP that no director has is a present fault.
    if (about.vips?.length && about.vips.map(cluster.findVip).every(isVacant)) return false
    // The unnoticed death of a program is only kept if a tracker of that director still fails after the repair.
    if ('program' in question) return Boolean(findSimulated(situation, about.host ?? '')?.failing.length)
    // A broken `hop` on the path of the clients belongs to one director. It lasts even if the repair moves the VIP.
    return values?.hop !== undefined || afterRepair.has(keyOf(concern))
  }
  return [...selectConcerns(predictDirectorFailures(cluster), isLasting), ...predictServerFailures(cluster)]
}

/**
 * Returns the situation after each director has come back and gets all adverts, and each reported tracker has recovered.
 * No check reports a failing process, file or BFD session that only changes a priority, so those keep failing, except in FAULT.
 * So do the scripts that only the leader of a database passes (`leaderships`), on the other directors.
 */
function repairRoles({ situation, leaderships, vips, directors: hosts }: Cluster): SimulatedCluster {
  // Use the connection table only if each VIP has had one owner for a while. Otherwise it says nothing about the sync.
  const isSteady: boolean =
    vips.every(({ holders }) => holders.length === 1) &&
    !hosts.some(({ instances }) => instances.or([]).some(({ isJustTaken }) => isJustTaken))
  const directors = situation.directors.map((director): SimulatedDirector => {
    const { model, instances, failing } = director
    const isInFault: boolean = Object.values(instances).some(({ role }) => role === 'FAULT')
    return {
      ...director,
      keepalived: 'running',
      instances: Object.fromEntries(
        model.instances.map(({ name }) => [
          name,
          { role: instances[name]?.role === 'MASTER' ? 'MASTER' : 'BACKUP' },
        ]),
      ),
      failing: failing.filter(({ kind }) => !isInFault && kind !== 'script' && kind !== 'interface'),
      deafTo: undefined,
      kernel: isSteady ? director.kernel : undefined,
    }
  })
  // A reload of the same file lets each instance hold its election.
  const settled = directors.reduce<SimulatedCluster>(
    (before, { name, model }) => simulateEvent(before, { kind: 'reloads', director: name, model }).after,
    { directors },
  )
  return addFollowers(settled, leaderships)
}

/**
 * Predicts with the IPVS tables as they are configured, not as they were observed. check_ipvs_drift reports each table that
 * differs from its configuration, and knows when that is only a matter of seconds.
 */
function predictAsConfigured(cluster: Cluster, isSettled: boolean): Prediction[] {
  const directors = cluster.situation.directors.map(({ table: _, ...each }) => each)
  const draining = new Set(
    cluster.services.flatMap(({ key, servers }) => (servers.some(({ weight }) => weight === 0) ? key : [])),
  )
  for (const { servers, services } of listProxyTrees(cluster).flatMap(({ pools }) => pools))
    if (servers.some(server => isPaused(server) || cluster.planned.includes(server.name)))
      for (const key of services) draining.add(key)
  // A server with weight 0 or in maintenance is drained on purpose, on one director after the other, so it is no risk.
  const isOfDrain = (concern: Concern): boolean =>
    (hasTrait(concern.rule, 'of draining') || lacksBackends(concern)) &&
    (concern.about.services ?? []).every(key => draining.has(key))
  const isKept = (concern: Concern): boolean => concern.rule !== 'table-unknown' && !isOfDrain(concern)
  const predict = isSettled ? predictFailures : predictLasting
  return selectConcerns(predict({ ...cluster, situation: { directors } }), isKept)
}

/**
 * True if connection sync is configured, but no director has a copy of a connection that has ended (`endedCopies`).
 * Only connections show whether their copies arrive, and a quiet hour must not end the alarm.
 */
function isSyncUnproven({ situation: { directors } }: Cluster): boolean {
  return directors.every(
    ({ model, kernel }) => model.global.syncDaemon !== undefined && !kernel?.sample?.endedCopies,
  )
}
