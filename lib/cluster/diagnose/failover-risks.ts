/**
 * Simulates each single failure of a cluster and keeps the failover risks that do not merely repeat a present fault.
 * This is the part of check_lvs_failover that `status` and `--about redundancy` report.
 */

import { isPaused } from '@lvs/checks/balancers'
import { fix, groupAlike } from '@lvs/checks/core'
import { type ClusterComponent, isListedInExplains } from '@lvs/checks/rules'
import { findPriority, isSameTracker, listWatches } from '@lvs/checks/simulation'
import type { Gap } from '@lvs/plugin'
import { joinWords } from '@lvs/plugin/text'
import { type Cluster, hasConfiguration } from '#model/cluster.ts'
import { findRole } from '#model/hosts.ts'
import type { Director } from '#model/parts.ts'
import type { Concern, Problem } from '#model/problem.ts'
import { listProxyTrees } from '#model/trees.ts'
import { covers } from '#predict/broken.ts'
import { contradictsRoles, listGeneralDoubts } from '#predict/doubts.ts'
import { predictFailures, predictServerFailures } from '#predict/failures.ts'
import { listVipAddresses } from '#predict/moves.ts'
import { hasKeepalived } from '#predict/other-servers.ts'
import type { Prediction } from '#predict/prediction.ts'
import { adviseUpgrade, makeGap } from '#predict/sentences.ts'
import { type FailoverOutlook, type FailoverRisk, makeOutlook } from '#predict/single-failures/simulate.ts'
import type { ReasonId } from '#rules/concerns.ts'
import { findLinks, hasTrait, isMistakeInFile } from '#rules/rule-index.ts'
import { gatewaysOf } from '#simulation/ipvs/gateways.ts'

/** The failover risks that raise an alarm, and what could not be predicted. */
export interface FailoverRisks extends Pick<FailoverOutlook, 'weaknesses' | 'unseen'> {
  /** The keys of the failover risks that this run can neither show nor rule out. */
  readonly undecided?: readonly string[] | 'all'
  /** True if somebody works on a director, so a new risk may be over in a moment. */
  readonly isChanging?: boolean
}

const subject = 'the next failover'
const noTime: Gap = { subject, reason: 'no time was left', actions: [fix('Use a larger -t')] }

/** Finds the failover risks that do not follow from a fault. Returns undefined if the snapshot has nothing to predict from. */
export function findFailoverRisks(observed: Cluster): FailoverRisks | undefined {
  const { directors, isLate, problems, accepted } = observed
  if (!hasConfiguration(observed) || observed.isOnlyConfiguration) return undefined
  if (directors.length < 2) return { weaknesses: [], unseen: [] }
  if (isLate) return { weaknesses: [], unseen: [noTime], undecided: 'all' }
  const older = directors.flatMap(director => (hasOutdatedAgent(director, observed) ? director.name : []))
  if (older.length > 0) return { weaknesses: [], unseen: [describeOutdatedAgent(joinWords(older, 3))] }

  // Such problems would leave each prediction in doubt. listUnsettledVips() limits that to their VIPs.
  const cluster: Cluster = { ...observed, problems: problems.filter(problem => !contradictsRoles(problem)) }
  const unsettled: UnsettledVips[] = [...listUnsettledVips(observed)]
  const played: Prediction[] = selectConcerns(
    predictAsConfigured(cluster, unsettled),
    ({ rule }) => !accepted.includes(rule),
  )
  const repeated = new Set(
    played.flatMap(({ concerns }) => concerns.filter(concern => repeatsFault(concern, problems))),
  )
  const { weaknesses: risks } = makeOutlook(selectConcerns(played, concern => !repeated.has(concern)))
  const doubts: FailoverRisk[] = risks.filter(({ state }) => state === 'UNKNOWN')
  const isChanging: boolean = directors.some(director => isWorkedOn(director, observed))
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
    weaknesses: risks.filter(
      ({ state, isByDesign }) => !isByDesign && ['WARNING', 'CRITICAL'].includes(state),
    ),
    unseen: listUnseen(unsettled, doubts, cluster),
  }
}

function selectConcerns(
  predictions: readonly Prediction[],
  isKept: (concern: Concern) => boolean,
): Prediction[] {
  return predictions.map(prediction => ({ ...prediction, concerns: prediction.concerns.filter(isKept) }))
}

/** Returns the gap that says why a failover cannot be predicted. Only the first reason is reported. */
function listUnseen(
  [unsettled]: readonly UnsettledVips[],
  [doubt]: readonly FailoverRisk[],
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

/**
 * True if somebody works on this director: it is in maintenance, or has an edited file.
 * That file only counts until its missing reload is a fault.
 */
function isWorkedOn({ name, isPlanned, next }: Director, { weighed }: Cluster): boolean {
  const isOverdue: boolean = weighed.some(
    ({ host, breaks }) => host === name && breaks?.includes('loaded file'),
  )
  return isPlanned || (next !== undefined && !isOverdue)
}

/** True if the agent of this director works, but does not describe the trackers. */
function hasOutdatedAgent({ name, description, model, isUp }: Director, { problems }: Cluster): boolean {
  if (description !== undefined)
    return model.instances.some(({ candidate }) => candidate?.conduct === undefined)
  return isUp.or(true) && !problems.some(({ host, state }) => host === name && state === 'UNKNOWN')
}

/**
 * Predicts each single failure, but omits the VIPs whose roles are unsettled.
 * The loss of a server does not depend on the election, so it is simulated for all VIPs.
 */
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

/**
 * Predicts with the IPVS tables as they are configured, not as they were observed. check_ipvs_drift reports each table that
 * differs from its configuration, and knows when that is only a matter of seconds.
 */
function predictAsConfigured(cluster: Cluster, unsettled: readonly UnsettledVips[]): Prediction[] {
  const directors = cluster.situation.directors.map(({ table: _, ...each }) => each)
  const draining = new Set(
    cluster.services.flatMap(({ key, servers }) => (servers.some(({ weight }) => weight === 0) ? key : [])),
  )
  for (const { servers, services } of listProxyTrees(cluster).flatMap(({ pools }) => pools))
    if (servers.some(server => isPaused(server) || cluster.planned.includes(server.name)))
      for (const key of services) draining.add(key)
  // A backend is drained on one director after the other.
  const isLasting = ({ rule, about: { services = [], backEnds } }: Concern) =>
    rule !== 'table-unknown' &&
    !(
      (hasTrait(rule, 'of draining') || (backEnds && rule === 'fewer-servers-would-remain')) &&
      services.every(key => draining.has(key))
    )
  return selectConcerns(predictSettled({ ...cluster, situation: { directors } }, unsettled), isLasting)
}

/**
 * True if connection sync is configured, but no director shows synced connections.
 * Only connections show whether their copies arrive, and a quiet hour must not end the alarm.
 */
function isSyncUnproven({ situation: { directors } }: Cluster): boolean {
  return directors.every(
    ({ model, kernel }) => model.global.syncDaemon !== undefined && !kernel?.sample?.endedCopies,
  )
}

function describeOutdatedAgent(names: string): Gap {
  return {
    subject,
    reason: `the trackers of ${names} are unknown`,
    actions: [adviseUpgrade(names)],
  }
}

/** The kinds of subject by which a concern is compared with a problem. */
const subjects = ['vips', 'services', 'websites', 'trackers'] as const

const election: readonly ClusterComponent[] = ['adverts', 'instance', 'holder']
const servers: readonly ClusterComponent[] = ['entry', 'member', 'pool', 'forwarding']

/** The parts of a cluster whose faults lead to a concern: by its reason, or else by its rule. */
const origins: Readonly<Partial<Record<ReasonId | Concern['rule'], readonly ClusterComponent[]>>> = {
  FAULT: election,
  deaf: ['adverts'],
  'no such instance': election,
  'sync group': election,
  'not run': ['tracker'],
  'tracker ignored': ['tracker'],
  table: servers,
  'vip-would-split': election,
  'vip-would-vanish': election,
  'gateway-would-part': ['NAT'],
  'service-would-be-missing': ['entry'],
  'no-server-would-remain': servers,
  'sorry-server-would-answer': servers,
  'fewer-servers-would-remain': servers,
  'quorum-would-be-lost': servers,
  'failure-would-go-unnoticed': ['choice'],
}

/** True if a concern only repeats a present fault, and would not remain after its repair. */
function repeatsFault(concern: Concern, problems: readonly Problem[]): boolean {
  const { state, about, values: { reason, isPresent } = {} } = concern
  if (isPresent) return true
  if (state === 'OK' || state === 'UNKNOWN') return false
  if (problems.some(problem => problem.rule === reason || explains(problem, concern))) return true
  if (isUdpByMistake(concern, problems)) return true
  // The pools of a proxy are simulated as they are, and they may share their servers.
  if (about.backEnds !== undefined)
    return origins[concern.rule] === servers && problems.some(({ rule }) => hasTrait(rule, 'of backend'))
  const causes: Problem[] = problems.filter(problem => mayCause(problem, concern))
  // A concern about several things is new unless a problem covers each of them.
  return (
    causes.length > 0 &&
    subjects.every(kind =>
      (about[kind] ?? []).every(name => causes.some(cause => covers(cause.about[kind], name))),
    )
  )
}

/**
 * True if a concern only exists because of a missing or invalid protocol.
 * keepalived then uses UDP, and the risks of UDP end when that line is fixed.
 */
function isUdpByMistake(
  { rule, about: { services = [] }, values }: Concern,
  problems: readonly Problem[],
): boolean {
  if (rule !== 'clients-would-stay' || values?.cause === 'persistence') return false
  const mistaken: string[] = problems.flatMap(problem =>
    problem.rule === 'no-protocol' || problem.rule === 'unknown-protocol'
      ? (problem.about.services ?? [])
      : [],
  )
  return services.length > 0 && services.every(key => mistaken.includes(key))
}

function explains(problem: Problem, { rule, about, values = {} }: Concern): boolean {
  return (
    isListedInExplains(findLinks(problem.check, problem), { rule, variant: values.reason ?? values.cause }) &&
    subjects.every(
      kind => !about[kind]?.length || about[kind].some(name => covers(problem.about[kind], name)),
    )
  )
}

function mayCause(problem: Problem, { rule, about, values: { reason } = {} }: Concern): boolean {
  const parts: readonly ClusterComponent[] = origins[reason ?? rule] ?? []
  // The IPVS tables are simulated as configured, so only a mistake in a file changes them.
  const isPlayed: boolean = about.services === undefined || isMistakeInFile(problem.check, problem.rule)
  return isPlayed && parts.some(part => problem.shows === part || problem.breaks?.includes(part))
}

/**
 * VIPs whose roles are broken or changing.
 * Their failover is not predicted: the result would only repeat a fault, or would be over in a moment.
 */
interface UnsettledVips {
  /** Absent: all of them. */
  readonly vips?: readonly string[] | undefined
  readonly reason: string
}

function* listUnsettledVips(cluster: Cluster): Generator<UnsettledVips> {
  const { situation, directors, leaderships, problems } = cluster
  for (const { name, keepalived } of situation.directors) {
    if (keepalived === 'host down') yield { reason: `${name} is down` }
    if (keepalived === 'unknown' && problems.some(({ host }) => host === name))
      yield { reason: `the roles of ${name} are unknown` }
    if (keepalived === 'stopped' && hasKeepalived(cluster.findDirector(name)))
      yield { reason: `keepalived is not running on ${name}` }
  }
  for (const { host, about } of problems.filter(contradictsRoles))
    yield { vips: about.vips, reason: `the VIPs of ${host} may not follow its roles` }
  for (const director of situation.directors) {
    const failing = director.failing.filter(({ name }) => !leaderships.some(({ script }) => script === name))
    for (const instance of director.model.instances) {
      const tracker = listWatches(instance).find(watch => failing.some(ref => isSameTracker(ref, watch)))
      if (tracker !== undefined)
        yield {
          vips: listVipAddresses([instance]),
          reason: `${tracker.name} already fails on ${director.name}`,
        }
    }
  }
  const vipOwners = Map.groupBy(
    directors.flatMap(({ instances }) => instances.or([]).flatMap(({ held }) => held)),
    vip => vip,
  )
  for (const { name: host, instances, stuck } of directors)
    for (const instance of instances.or([])) {
      const { name, held, notHeld, isJustTaken } = instance
      const vips: string[] = [...held, ...notHeld]
      if (findRole(instance) === 'FAULT' || stuck.includes(name))
        yield { vips, reason: `${name} is in FAULT state on ${host}` }
      if (isJustTaken) yield { vips, reason: `${host} has just become MASTER of ${name}` }
      for (const vip of vips) {
        const { length } = vipOwners.get(vip) ?? []
        if (length > 1) yield { vips: [vip], reason: `several directors have ${vip}` }
        if (length === 0 && cluster.findVip(vip).isCertain)
          yield { vips: [vip], reason: `no director has ${vip}` }
      }
    }
  yield* listDueTakeovers(cluster)
}

/** Lists the VIPs that a director which has come back will take when its preempt_delay has ended. */
function listDueTakeovers({ situation: { directors } }: Cluster): UnsettledVips[] {
  const all = directors.flatMap(({ name: host, model, instances }) =>
    model.instances.flatMap(instance => {
      const { name, candidate } = instance
      const vips: string[] = listVipAddresses([instance])
      return candidate ? { key: vips[0] ?? name, host, vips, role: instances[name]?.role, candidate } : []
    }),
  )
  const masters = new Map(
    all.flatMap(({ key, role, candidate }) => (role === 'MASTER' ? [[key, findPriority(candidate)]] : [])),
  )
  return all
    .filter(
      ({ key, role, candidate }) =>
        role === 'BACKUP' &&
        candidate.preemptDelay &&
        !candidate.nopreempt &&
        findPriority(candidate) > (masters.get(key) ?? 255),
    )
    .map(({ host, vips }) => ({ vips, reason: `${host} waits for its preempt_delay` }))
}

/** Returns the unsettled VIPs, and those that a sync group or a script may move along with them. */
function listMovingVips(unsettled: readonly UnsettledVips[], { directors, vips: all }: Cluster): Set<string> {
  const moving = new Set(unsettled.flatMap(({ vips = [] }) => vips))
  for (const { model } of directors)
    for (const members of groupAlike(model.instances, instance => instance.candidate?.group ?? instance)) {
      const vips: string[] = listVipAddresses(members)
      if (vips.some(vip => moving.has(vip))) for (const vip of vips) moving.add(vip)
    }
  for (const { address, floating } of all) if (floating) moving.add(address)
  return moving
}
