/** The part of check_lvs_failover that `status` and `--about redundancy` report. */

import { fix } from '../../core/action.ts'
import type { Gap } from '../../core/gap.ts'
import { joinWords } from '../../core/text.ts'
import { findPriority } from '../../simulation/vrrp/priority.ts'
import { type Gathered, secondsLeft } from '../agent/run-check.ts'
import type { Found } from '../look/found.ts'
import type { Cluster } from '../predict/cluster.ts'
import { predictFailures } from '../predict/failures.ts'
import type { Forecast } from '../predict/outlook/forecast.ts'
import { listForecasts } from '../predict/outlook/forecasts.ts'
import { makeOutlook } from '../predict/outlook/outlook.ts'
import type { RestingOutlook, Weakness } from '../predict/outlook/weakness.ts'
import type { Concern, Prediction } from '../predict/prediction.ts'
import { readSurveyed } from '../predict/surveyed.ts'
import type { FailoverRule } from '../rules/failover.ts'
import { nameCluster, writeCommandLine } from '../site/command-line.ts'
import type { Director } from '../site/directors.ts'
import { diagnose } from './diagnose.ts'

/** The largest clusters need so many seconds. The alarms of this run matter more than its predictions. */
const leastSeconds = 3

const subject = 'the next failover'
const noTime: Gap = { subject, reason: 'no time was left', actions: [fix('Use a larger -t')] }

/**
 * The weaknesses of a cluster in which nothing is wrong, and nothing is changing. Otherwise undefined: a prediction would
 * only repeat a fault in other words, or would be over in a moment.
 */
export function foreseeAtRest(gathered: Gathered, found: Found): RestingOutlook | undefined {
  const { directors, asking } = found
  const command = writeCommandLine('what-if', nameCluster(asking.options))
  if (directors.length < 2) return { command, weaknesses: [], unseen: [] }
  if (isDisturbed(gathered, directors)) return undefined
  if (secondsLeft(asking.deadline) < leastSeconds)
    return { command, weaknesses: [], unseen: [noTime], undecided: 'all' }
  const older = directors.filter(each => !hasDescribedTrackers(each))
  if (older.length > 0) return { command, weaknesses: [], unseen: [describeOlder(older)] }
  const cluster = readSurveyed(gathered, found)
  if (!isSettled(cluster) || isTakeoverDue(cluster)) return undefined
  const accepted = new Set(gathered.accepted)
  const { weaknesses } = makeOutlook(
    predictAsConfigured(cluster).map(each => ({
      ...each,
      concerns: each.concerns.filter(({ id }) => !accepted.has(id)),
    })),
  )
  return {
    command,
    undecided: isSyncUnproven(cluster) && !accepted.has('sync-would-not-help') ? ['sync-would-not-help'] : [],
    weaknesses: weaknesses.filter(
      ({ forecast, isByDesign }) => !isByDesign && ['WARNING', 'CRITICAL'].includes(forecast),
    ),
    unseen: weaknesses
      .filter(({ forecast }) => forecast === 'UNKNOWN')
      .slice(0, 1)
      .map(describeDoubt),
  }
}

/** What each single failure would do, also during a fault. undefined if no time is left. */
export function foreseeEach(gathered: Gathered, found: Found): Forecast[] | undefined {
  if (secondsLeft(found.asking.deadline) < leastSeconds) return undefined
  return listForecasts(readSurveyed(gathered, found))
}

/** Something is wrong, somebody works on a director, or keepalived is yet to load an edited file. */
function isDisturbed(gathered: Gathered, directors: readonly Director[]): boolean {
  const isChanging = ({ name, description, next }: Director) =>
    gathered.planned?.includes(name) || description?.loaded === 'no' || next !== undefined
  return directors.some(isChanging) || diagnose({ ...gathered, began: 0, ended: 0 }).causes.length > 0
}

function hasDescribedTrackers({ description, model }: Director): boolean {
  return (
    description !== undefined && model.instances.every(({ candidate }) => candidate?.conduct !== undefined)
  )
}

/** Each instance runs, no tracker fails, and each VIP has been on one director for the whole run. */
function isSettled({ situation, facts }: Cluster): boolean {
  const instances = facts.views.flatMap(view => view.instances ?? [])
  const held = instances.flatMap(each => each.held)
  const distinct = new Set(held)
  return (
    situation.directors.every(
      ({ keepalived, failing, instances: own }) =>
        keepalived === 'running' &&
        failing.length === 0 &&
        Object.values(own).every(({ role }) => role !== 'FAULT'),
    ) &&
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

/** With weight 0 in keepalived.conf, these follow from planned work on a real server. */
const ofDraining: readonly string[] = [
  'no-server-would-remain',
  'sorry-server-would-answer',
  'quorum-would-be-lost',
] satisfies FailoverRule[]

/** check_ipvs_drift reports each table that differs from its configuration. It knows when that is only a matter of seconds. */
function predictAsConfigured(cluster: Cluster): Prediction[] {
  const directors = cluster.situation.directors.map(({ table: _, ...each }) => each)
  const draining = new Set(
    cluster.facts.layout.services.flatMap(({ key, servers }) =>
      servers.some(({ weight }) => weight === 0) ? key : [],
    ),
  )
  const isLasting = ({ id, about: { services = [] } }: Concern) =>
    id !== 'table-unknown' && !(ofDraining.includes(id) && services.every(key => draining.has(key)))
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

function describeOlder(directors: readonly Director[]): Gap {
  const names = joinWords(
    directors.map(({ name }) => name),
    3,
  )
  return {
    subject,
    reason: `the trackers of ${names} are unknown`,
    actions: [fix(`Install version 0.9.0 or later of nagios-plugins-lvs on ${names}`)],
  }
}

function describeDoubt({ text, because = text, actions }: Weakness): Gap {
  return { subject, reason: because, actions: actions.slice(0, 1) }
}
