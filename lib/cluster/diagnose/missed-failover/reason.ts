/**
 * Finds out why a VIP has not moved although its service fails: from the trackers of its owner and the VRRP priorities of the
 * standbys. A tracker with weight 0 causes the FAULT state if it fails. Its `state` is from the log, and `ignoredFor` says why
 * keepalived ignores it. `held` and `notHeld` are the VIPs that an instance has and lacks. `.or(x)` gives x for an unknown value.
 */

import { groupAlike, hasNamed } from '@lvs/host/data'
import { type FailoverObstacle, findPreemptionBlocker, findPriority, toObstacle } from '@lvs/host/simulation'
import type { Cluster } from '#model/cluster.ts'
import type { Director } from '#model/parts.ts'
import type { Problem } from '#model/problem.ts'
import type { Trackers, UnnoticedReason } from '#predict/no-failover.ts'
import { findConfigRule } from '#rules/rule-index.ts'
import type { Instance, InstanceElectionState, TrackerState } from '#wire/answer.ts'
import { findInstance } from '#wire/floating.ts'

/**
 * Why a VIP stays on its director.
 * With `isForeseen`, the trackers are not known to fail, and the priorities are those that a failure would cause.
 */
export type NoFailoverReason =
  | UnnoticedReason
  | (FailoverObstacle & { readonly trackers: Trackers; readonly isForeseen?: true })

/** An instance whose priority, preemption and trackers (`standing`) are known. */
type InstanceWithElectionState = Instance & { readonly standing: InstanceElectionState }

/** The director that has a VIP. */
export interface VipOwner {
  readonly name: string
  readonly instance: InstanceWithElectionState
  /** The instance, then the others of its sync group. */
  readonly members: readonly InstanceWithElectionState[]
  readonly instances: readonly Instance[]
  /** The problems in its keepalived.conf. */
  readonly mistakes: readonly Problem[]
}

function isKnown(instance: Instance | undefined): instance is InstanceWithElectionState {
  return instance?.standing !== undefined
}

/** Returns the instance of this director that has a VIP, or that a floating address follows. */
export function findInstanceOfVip(
  vip: string,
  director: string | undefined,
  { findDirector, findVip }: Cluster,
): Instance | undefined {
  const instances = findDirector(director)?.instances.or([]) ?? []
  const { floating } = findVip(vip)
  return floating === undefined
    ? instances.find(({ held }) => held.includes(vip))
    : findInstance(floating, instances)
}

/** Returns the one director that has a VIP. Returns undefined unless its instance is MASTER, and has not just taken over. */
export function findVipOwner(vip: string, cluster: Cluster): VipOwner | undefined {
  const { findVip, findDirector, problems } = cluster
  const [name, ...others] = findVip(vip).holders
  const instances = findDirector(name)?.instances.or([]) ?? []
  const instance = findInstanceOfVip(vip, name, cluster)
  if (name === undefined || others.length > 0 || !isKnown(instance)) return undefined
  if (instance.role !== 'MASTER' || instance.isJustTaken) return undefined
  const { group } = instance.standing
  const together = instances
    .filter(isKnown)
    .filter(state => state !== instance && group !== undefined && state.standing.group === group)
  const mistakes = problems.filter(({ host, check }) => host === name && check === 'check_keepalived_config')
  return { name, instance, members: [instance, ...together], instances, mistakes }
}

/**
 * Finds why the VIP stays, by following a failure from the trackers of its owner to the election. Returns undefined if that is
 * unknown. If a tracker fails, the reason lies with the standbys. Otherwise it is why keepalived has not noticed the failure:
 * a tracker is slow, hangs, is not run or is ignored; a sync group or any tracker is missing; or the trackers succeed.
 */
export function findNoFailoverReason(vipOwner: VipOwner, cluster: Cluster): NoFailoverReason | undefined {
  const listed = vipOwner.members.flatMap(({ standing }) => standing.trackers)
  const allTrackers = groupAlike(listed, ({ kind, name }) => `${kind} ${name}`).map(([each]) =>
    addMistake(each, vipOwner),
  )
  const watching = allTrackers.filter(mayTestService)
  const having = (state: TrackerState['state']) => toNonEmpty(watching.filter(each => each.state === state))
  const failing = having('fails')
  // Without a weight, the instance is just entering the FAULT state.
  if (failing?.some(({ weight }) => weight === 0)) return undefined
  // The other directors, except those that are known not to have the instance.
  const standbys = cluster.directors.filter(
    director =>
      director.name !== vipOwner.name &&
      (!director.instances.or(undefined) || findSameInstance(vipOwner.instance, director)),
  )
  if (failing !== undefined)
    return combineStandbyReasons(standbys.map(standby => explainStandby(vipOwner, standby, failing)))
  const stoppers = cluster.findDirector(vipOwner.name)?.stoppers
  // A tracked script that stops keepalived moves the VIP whatever the priorities are.
  // `stoppers` says `yes`, `maybe` or `no` for each.
  const mayStop: boolean = watching.some(({ name }) => (stoppers?.get(name) ?? 'no') !== 'no')
  // What would keep the VIP here even if the trackers failed.
  const foreseen = mayStop
    ? undefined
    : combineStandbyReasons(standbys.map(standby => predictStandbyObstacle(vipOwner, standby, watching)))
  const beginning = having('begins to fail')
  if (beginning !== undefined) return foreseen ?? { kind: 'not-yet', trackers: beginning }
  const hanging = having('hangs')
  if (hanging !== undefined) return foreseen ?? { kind: 'hangs', trackers: hanging }
  const notRun = having('not run')
  if (notRun !== undefined) return { kind: 'not-run', trackers: notRun }
  const ignored = toNonEmpty(allTrackers.filter(({ ignoredFor }) => ignoredFor !== undefined))
  const reason = ignored?.[0].ignoredFor
  if (ignored && reason)
    return { kind: 'tracker ignored', director: vipOwner.name, reason, trackers: ignored }
  const missingGroup = findMissingSyncGroup(vipOwner, cluster)
  if (missingGroup !== undefined) return missingGroup
  if (watching.length === 0) return explainUntracked(vipOwner)
  // The success of a tracker with `reverse` counts as a failure, so it says nothing about a working service.
  const trackers = toNonEmpty(watching.filter(({ isReversed }) => !isReversed))
  if (trackers === undefined) return undefined
  if (trackers.every(({ state }) => state === 'succeeds')) return { kind: 'succeeds', trackers }
  // After a failure without weight, the instance would not be MASTER.
  return trackers.every(({ state, weight }) => state === 'succeeds' || weight === 0)
    ? { kind: 'no-failure', trackers }
    : foreseen
}

function toNonEmpty(trackers: readonly TrackerState[]): Trackers | undefined {
  const [first, ...others] = trackers
  return first && [first, ...others]
}

/** True if a tracker may test a service: it is a script, process or file that keepalived does not ignore. */
function mayTestService({ kind, ignoredFor }: TrackerState): boolean {
  return (kind === 'script' || kind === 'process' || kind === 'file') && ignoredFor === undefined
}

/** Returns the instance of another director that competes for the same VIP. Without a VIP, the name decides. */
function findSameInstance({ name, held: [vip] }: Instance, { instances }: Director): Instance | undefined {
  return instances
    .or([])
    .find(instance => (vip === undefined ? instance.name === name : instance.notHeld.includes(vip)))
}

/** Returns what keeps a standby from taking over while these trackers fail on the VIP owner. */
function explainStandby(
  vipOwner: VipOwner,
  standby: Director,
  trackers: Trackers,
): NoFailoverReason | undefined {
  const about = { director: standby.name, trackers }
  const rival = findSameInstance(vipOwner.instance, standby)
  if (rival === undefined) return standby.isUp.or(true) ? undefined : { kind: 'host down', ...about }
  if (rival.role === 'stopped') return { kind: 'stopped', ...about }
  const fails = ({ state, ignoredFor }: TrackerState) => state === 'fails' && ignoredFor === undefined
  const failing = rival.standing?.trackers.filter(tracker => fails(tracker) && tracker.weight === 0) ?? []
  // If a script has failed since the start, the log does not mention the FAULT state.
  if (rival.role === 'FAULT' || failing.length > 0) return { kind: 'FAULT', failing, ...about }
  const findCurrent = (each: InstanceElectionState) => each.effectivePriority ?? findPriority(each, fails)
  return elect(vipOwner, standby, trackers, [findCurrent, findCurrent], fails)
}

/**
 * Returns what would keep a healthy standby from taking over if all trackers failed. Undefined if one of them can cause the FAULT
 * state: that moves the VIP, so the small weights of the others are only preferences.
 */
function predictStandbyObstacle(
  vipOwner: VipOwner,
  standby: Director,
  watching: readonly TrackerState[],
): NoFailoverReason | undefined {
  const trackers = toNonEmpty(watching)
  // The content of a file can cause the FAULT state.
  const mayFault = (each: TrackerState) => mayTestService(each) && (each.weight === 0 || each.kind === 'file')
  if (!trackers || vipOwner.members.some(({ standing }) => standing.trackers.some(mayFault))) return undefined
  // The priority of the owner is that after the failure of all these trackers. The standby is healthy.
  const reason = elect(vipOwner, standby, trackers, [
    each => findPriority(each, mayTestService),
    findPriority,
  ])
  // Only a lost election has a `holder`. A preempt_delay is no lasting obstacle.
  return reason && 'holder' in reason ? { ...reason, isForeseen: true } : undefined
}

/**
 * Evaluates the election from the observed priorities, and returns why the standby does not take over. A sync group only moves if
 * the standby wins for each member. Unlike the simulation, this needs no description of the directors.
 * `ofHolder` and `ofStandby` return the priority on each side, and `failsThere` selects the failing trackers of the standby.
 */
function elect(
  { name: vipOwner, members }: VipOwner,
  standby: Director,
  trackers: Trackers,
  [ofHolder, ofStandby]: readonly [
    (each: InstanceElectionState) => number,
    (each: InstanceElectionState) => number,
  ],
  failsThere: (tracker: TrackerState) => boolean = () => false,
): NoFailoverReason | undefined {
  const contests = members.flatMap(member => {
    const { name: instance, standing: own } = member
    const rival = findSameInstance(member, standby)?.standing
    if (rival === undefined) return []
    return {
      instance,
      master: ofHolder(own),
      backup: ofStandby(rival),
      nopreempt: rival.nopreempt,
      own,
      rival,
    }
  })
  if (contests.length < members.length) return undefined
  const director = standby.name
  const defeat = findPreemptionBlocker(contests)
  if (defeat === undefined) {
    const seconds = Math.max(...contests.map(({ rival }) => rival.preemptDelay ?? 0))
    return seconds > 0 ? { kind: 'preempt delay', director, seconds, trackers } : undefined
  }
  const ownTrackers = toNonEmpty(
    defeat.own.trackers.filter(tracker => mayTestService(tracker) && hasNamed(trackers, tracker.name)),
  )
  const failing = defeat.rival.trackers.filter(failsThere)
  return {
    ...toObstacle(defeat, { director, holder: vipOwner }, ownTrackers?.[0], failing),
    trackers: ownTrackers ?? trackers,
  }
}

/**
 * Marks a tracked script as not run if check_keepalived_config shows that it cannot run.
 * Without a log, nothing else shows that.
 */
function addMistake(tracker: TrackerState, { mistakes }: VipOwner): TrackerState {
  if (tracker.state !== 'unknown' || tracker.program === undefined) return tracker
  const [refusal] = mistakes.flatMap(({ rule, values }) =>
    values.script === tracker.program ? (findConfigRule(rule)?.refusal ?? []) : [],
  )
  return refusal === undefined ? tracker : { ...tracker, state: 'not run', refusal }
}

/** Returns why no tracker tests the service: the instance names an undefined one, no instance uses a script, or there is none. */
function explainUntracked({ instance, mistakes }: VipOwner): NoFailoverReason {
  if (
    mistakes.some(({ rule, about }) => rule === 'track-unknown' && about?.instances?.includes(instance.name))
  )
    return { kind: 'track-unknown' }
  const [script] = mistakes.find(({ rule }) => rule === 'script-unused')?.about?.trackers ?? []
  return script === undefined ? { kind: 'untracked' } : { kind: 'script-unused', script }
}

/**
 * Combines the reasons of all standbys. There is none if one standby can take over.
 * Otherwise the reason of a standby that is running is the most useful.
 */
function combineStandbyReasons(
  reasons: readonly (NoFailoverReason | undefined)[],
): NoFailoverReason | undefined {
  if (reasons.includes(undefined)) return undefined
  return (
    reasons.find(reason => reason && !['FAULT', 'stopped', 'host down'].includes(reason.kind)) ?? reasons[0]
  )
}

/** Finds another instance that has left the VIP owner because of a failure there. No sync group has moved this VIP along. */
function findMissingSyncGroup(
  { name, members, instances }: VipOwner,
  { findVip }: Cluster,
): NoFailoverReason | undefined {
  for (const other of instances) {
    const hasFailed =
      other.role === 'FAULT' || other.standing?.trackers.some(({ state }) => state === 'fails')
    const [director] = findVip(other.notHeld[0]).holders
    if (hasFailed && director !== undefined && director !== name && !members.some(member => member === other))
      return { kind: 'no-sync-group', other: other.name, director }
  }
  return undefined
}
