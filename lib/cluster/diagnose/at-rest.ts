/** The part of check_lvs_failover that `status` and `--about redundancy` report. */

import { isPaused } from '../../balancers/tree.ts'
import { fix } from '../../core/action.ts'
import type { Gap } from '../../core/gap.ts'
import { joinWords } from '../../core/text.ts'
import { findPriority } from '../../simulation/vrrp/priority.ts'
import { type Cluster, hasConfiguration } from '../model/cluster.ts'
import type { Fault } from '../model/fault.ts'
import { isDoubt } from '../model/group/harms.ts'
import { findRole } from '../model/hosts.ts'
import type { Director } from '../model/parts.ts'
import type { Concern } from '../model/problem.ts'
import { listProxyTrees } from '../model/trees.ts'
import { predictFailures } from '../predict/failures.ts'
import { makeOutlook, type Outlook } from '../predict/outlook/outlook.ts'
import type { Prediction } from '../predict/prediction.ts'
import { hasTrait } from '../rules/rule-index.ts'

/** Only the weaknesses that alarm. */
export interface RestingOutlook extends Pick<Outlook, 'weaknesses' | 'unseen'> {
  /** Keys of weaknesses that this run can neither show nor rule out. */
  readonly undecided?: readonly string[] | 'all'
}

const subject = 'the next failover'
const noTime: Gap = { subject, reason: 'no time was left', actions: [fix('Use a larger -t')] }

/**
 * The weaknesses of a cluster in which nothing is wrong, and nothing is changing. Otherwise undefined: a prediction would
 * only repeat a fault in other words, or would be over in a moment.
 */
export function foreseeAtRest(cluster: Cluster, faults: readonly Fault[]): RestingOutlook | undefined {
  const { directors, isLate } = cluster
  if (!hasConfiguration(cluster) || cluster.isOnlyConfiguration) return undefined
  if (directors.length < 2) return { weaknesses: [], unseen: [] }
  if (isDisturbed(cluster, faults)) return undefined
  if (isLate) return { weaknesses: [], unseen: [noTime], undecided: 'all' }
  const older = directors.flatMap(each => (hasDescribedTrackers(each) ? [] : each.name))
  if (older.length > 0) return { weaknesses: [], unseen: [describeOlder(joinWords(older, 3))] }

  const hasRoles = directors.every(({ instances }) => instances.or(undefined) !== undefined)
  if ((hasRoles && !isSettled(cluster)) || isTakeoverDue(cluster)) return undefined
  const accepted = new Set(cluster.accepted)
  const { weaknesses } = makeOutlook(
    predictAsConfigured(cluster).map(each => ({
      ...each,
      concerns: each.concerns.filter(({ rule }) => !accepted.has(rule)),
    })),
  )
  return {
    undecided: isSyncUnproven(cluster) && !accepted.has('sync-would-not-help') ? ['sync-would-not-help'] : [],
    weaknesses: weaknesses.filter(
      ({ state, isByDesign }) => !isByDesign && ['WARNING', 'CRITICAL'].includes(state),
    ),
    unseen: weaknesses
      .filter(({ state }) => state === 'UNKNOWN')
      .slice(0, 1)
      .map(({ text, because = text, actions }) => ({
        subject: cluster.instances.length === 0 ? 'the loss of a director' : subject,
        reason: because,
        actions: actions.slice(0, 1),
      })),
  }
}

/** Something is wrong, somebody works on a director, or keepalived is yet to load an edited file. A request without a result hides no weakness. */
function isDisturbed({ directors }: Cluster, faults: readonly Fault[]): boolean {
  const isChanging = ({ isPlanned, description, next }: Director) =>
    isPlanned || description?.loaded === 'no' || next !== undefined
  return (
    directors.some(isChanging) ||
    faults.some(
      ({ isPlanned, cause }) =>
        !isPlanned &&
        !hasTrait(cause.rule, 'of monitoring') &&
        !(isDoubt(cause) && cause.place === 'service'),
    )
  )
}

function hasDescribedTrackers({ description, model }: Director): boolean {
  return (
    description !== undefined && model.instances.every(({ candidate }) => candidate?.conduct !== undefined)
  )
}

/** Each instance runs, no tracker fails by accident, and each VIP has been on one director for the whole run. */
function isSettled({ situation, directors, leaderships }: Cluster): boolean {
  const instances = directors.flatMap(each => each.instances.or([]))
  const held = instances.flatMap(each => each.held)
  const distinct = new Set(held)
  return (
    situation.directors.every(
      ({ keepalived, failing }) =>
        keepalived === 'running' &&
        failing.every(({ name }) => leaderships.some(({ script }) => script === name)),
    ) &&
    instances.every(each => findRole(each) !== 'FAULT') &&
    distinct.size === held.length &&
    instances.every(({ isJustTaken, notHeld }) => !isJustTaken && notHeld.every(vip => distinct.has(vip)))
  )
}

/** A director has come back, and takes its VIPs when its preempt_delay has ended. */
function isTakeoverDue({ situation: { directors } }: Cluster): boolean {
  const seats = directors.flatMap(({ model, instances }) =>
    model.instances.flatMap(({ name, vips, candidate }) =>
      candidate === undefined
        ? []
        : { key: vips[0]?.address ?? name, role: instances[name]?.role, candidate },
    ),
  )
  const masters = new Map(
    seats.flatMap(({ key, role, candidate }) => (role === 'MASTER' ? [[key, findPriority(candidate)]] : [])),
  )
  return seats.some(
    ({ key, role, candidate }) =>
      role === 'BACKUP' &&
      candidate.preemptDelay &&
      !candidate.nopreempt &&
      findPriority(candidate) > (masters.get(key) ?? 255),
  )
}

/** check_ipvs_drift reports each table that differs from its configuration. It knows when that is only a matter of seconds. */
function predictAsConfigured(cluster: Cluster): Prediction[] {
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
  return predictFailures({ ...cluster, situation: { directors } }).map(each => ({
    ...each,
    concerns: each.concerns.filter(isLasting),
  }))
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
    actions: [fix(`Install version 0.10.0 or later of nagios-plugins-lvs on ${names}`)],
  }
}
