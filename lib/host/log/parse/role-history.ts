/** Reconstructs from keepalived's log when each VRRP instance changed its role, and which logged event caused each change. */

import type { LoggedCause, LogLine, Transition, VrrpState } from './event.ts'
import { type RoleEvent, type RoleEventKind, readRoleEvent, trackerFailureKinds } from './role-events.ts'
import { followTransitions } from './transitions.ts'

/** One change in the role history of an instance. Times are in milliseconds since the epoch. */
export interface RoleChange {
  readonly time: number
  /** `stopped`: keepalived has ended. undefined: the role stays, but the other directors may have taken over. */
  readonly to?: VrrpState | 'stopped'
  /** The logged event that preceded the change. */
  readonly cause: LoggedCause
  /** True if the change begins a disruption. The other changes are recoveries from one. */
  readonly isUpset: boolean
  /** True for the first role after a start or reload. */
  readonly isInitial?: boolean
}

/** The role changes of one VRRP instance, and its last change of priority. */
export interface RoleHistory {
  /** Oldest first. */
  readonly steps: RoleChange[]
  /** The last change of priority since the start or reload of keepalived. */
  priority?: PriorityChange
}

/** A change of the effective priority of a VRRP instance, with its cause. */
export interface PriorityChange {
  readonly time: number
  readonly from: number
  readonly to: number
  readonly cause: LoggedCause
}

interface TimedRoleEvent extends RoleEvent {
  readonly time: number
  /** The number of its line. */
  readonly at: number
}

interface RoleHistoryState extends RoleHistory {
  role?: RoleChange
  /** The number of the line of `role`. */
  at: number
  /** The last event of each kind that names this instance. */
  readonly signs: Map<RoleEventKind, TimedRoleEvent>
}

/**
 * Maximum milliseconds between a cause and its effect.
 * keepalived logs a failed tracker and its effect at once, but a log may be exact only to a second.
 */
const atOnce = 1_500
/** Milliseconds that the other director may wait before it uses a changed priority. */
const preemptDelay = 60_000
/** Maximum number of instances. Only a forged log has more. */
const maxInstances = 2_000
/** Maximum number of starts, stops and stalls to use, the newest ones. Each of them concerns all instances. */
const maxPerProcess = 200

/**
 * Returns the role changes of each instance, each with its cause.
 * `intervals` are the seconds between the adverts of each instance.
 */
export function buildRoleHistories(
  lines: readonly LogLine[],
  intervals: ReadonlyMap<string, number> = new Map(),
): ReadonlyMap<string, RoleHistory> {
  const instances = new Map<string, RoleHistoryState>()
  /** The last event of each kind that names no instance. */
  const common = new Map<RoleEventKind, TimedRoleEvent>()
  const readTransition = followTransitions()
  const follow = (name: string): RoleHistoryState | undefined =>
    instances.size < maxInstances
      ? instances.getOrInsertComputed(name, () => ({ steps: [], at: -1, signs: new Map() }))
      : instances.get(name)
  const intervalOf = (name: string): number => (intervals.get(name) ?? 1) * 1000
  // A stop concerns each instance, also if its role is older than these lines.
  for (const name of intervals.keys()) follow(name)
  const signs = lines.map(readRoleEvent)
  const counted = new Set(
    signs.filter(sign => sign && ofProcess.includes(sign.cause.kind)).slice(-maxPerProcess),
  )
  let latest: RoleChange | undefined
  for (const [at, line] of lines.entries()) {
    const [sign, transition, { time }] = [signs[at], readTransition(line), line]
    if (time === undefined) continue
    if (sign !== undefined) {
      const seen = { ...sign, time, at }
      const own = sign.instance === undefined ? undefined : follow(sign.instance)
      if (own !== undefined && sign.cause.kind === 'priority')
        own.priority = explainPriority(seen, lookBack(own, common, time))
      if (sign.instance !== undefined) own?.signs.set(sign.cause.kind, seen)
      else common.set(sign.cause.kind, seen)
      if (counted.has(sign))
        for (const [name, each] of instances) applyProcessEvent(each, seen, intervalOf(name))
    }
    const own = transition && follow(transition.instance)
    if (transition === undefined || own === undefined || own.role?.to === transition.to) continue
    const find = lookBack(own, common, time)
    const leader = latest?.to === transition.to && find(['group'], atOnce) !== undefined ? latest : undefined
    const found = explain(transition, time, own, find, intervalOf(transition.instance), leader)
    latest = { time, to: transition.to, isInitial: transition.initial, ...found }
    addStep(own, latest, at)
  }
  return instances
}

function addStep(instance: RoleHistoryState, step: RoleChange, at: number): void {
  instance.steps.push(step)
  if (step.to !== undefined) Object.assign(instance, { role: step, at })
}

/** Finds the newest event of these kinds within so many milliseconds, and after the last change of role. */
type RoleEventFinder = (kinds: readonly RoleEventKind[], within: number) => TimedRoleEvent | undefined

function lookBack(
  { signs, at }: RoleHistoryState,
  common: ReadonlyMap<RoleEventKind, TimedRoleEvent>,
  now: number,
): RoleEventFinder {
  return (kinds, within) =>
    kinds
      .flatMap(kind => [signs.get(kind) ?? [], common.get(kind) ?? []].flat())
      .filter(event => event.at >= at && now - event.time <= within)
      .toSorted((one, other) => other.at - one.at)[0]
}

function explainPriority(
  { time, cause, numbers: [from = 0, to = 0] }: TimedRoleEvent,
  find: RoleEventFinder,
): PriorityChange {
  const before = find(to < from ? trackerFailureKinds : ['recovery'], atOnce) ?? find(['reload'], atOnce)
  if (before === undefined) return { time, from, to, cause }
  const detail = [before.cause.detail ?? [], `priority ${cause.detail}`].flat().join(', ')
  return { time, from, to, cause: { ...before.cause, detail } }
}

const ofProcess: readonly RoleEventKind[] = ['start', 'stop', 'crash', 'reload', 'stall']
const unclean: LoggedCause = { kind: 'crash', text: 'keepalived started again without a clean stop' }

/**
 * Records a start, stop, crash, reload or stall of keepalived for an instance.
 * These may end the adverts of a MASTER, but keepalived logs no change of role.
 */
function applyProcessEvent(
  instance: RoleHistoryState,
  { cause, time, at, numbers }: TimedRoleEvent,
  interval: number,
): void {
  const role = instance.role?.to
  const isDisruption = role === 'MASTER' || role === undefined
  if (cause.kind === 'stall') {
    // The other director waits for three adverts, and one of them is late anyway.
    if (isDisruption && (numbers[0] ?? 0) * 1000 >= 2 * interval)
      addStep(instance, { time, cause, isUpset: isDisruption }, at)
    return
  }
  instance.priority = undefined
  if (cause.kind !== 'reload' && role !== 'stopped' && (cause.kind !== 'start' || role !== undefined))
    addStep(
      instance,
      { time, to: 'stopped', cause: cause.kind === 'start' ? unclean : cause, isUpset: isDisruption },
      at,
    )
}

type Explanation = Pick<RoleChange, 'cause' | 'isUpset'>

const asDisruption = (cause: LoggedCause): Explanation => ({ cause, isUpset: true })
const asRecovery = (cause: LoggedCause): Explanation => ({ cause, isUpset: false })

/**
 * Returns the cause for a change that the log does not explain.
 * Without --log-detail, keepalived logs neither a tracked file nor a lost address.
 */
const unlogged = (what: string): LoggedCause => ({ kind: 'unlogged', text: `${what} without a logged cause` })

/**
 * Returns the cause of a role change, and whether it begins a disruption.
 * `leader` is the change in its sync group that the instance follows.
 */
function explain(
  { to, initial }: Transition,
  time: number,
  { role: before, priority }: RoleHistoryState,
  find: RoleEventFinder,
  interval: number,
  leader: RoleChange | undefined,
): Explanation {
  /** A BACKUP becomes MASTER within this time. */
  const election = 4 * interval + atOnce
  /** The last change of priority, if it is recent enough to be the cause. */
  const changed =
    priority && time - priority.time <= preemptDelay && find(['priority'], preemptDelay) && priority
  const ofLeader = leader && { cause: leader.cause, isUpset: leader.isUpset }
  if (to === 'FAULT') {
    const sign = find(trackerFailureKinds, atOnce) ?? find(['reload'], atOnce)
    return asDisruption(sign?.cause ?? leader?.cause ?? unlogged('keepalived entered FAULT state'))
  }
  if (to === 'BACKUP' && (initial || before?.to === 'stopped'))
    return asRecovery({ kind: 'start', text: 'keepalived started' })
  if (to === 'BACKUP' && before?.to === 'FAULT')
    return asRecovery(
      find(['recovery', 'reload'], atOnce)?.cause ?? { kind: 'recovery', text: 'the fault ended' },
    )
  if (to === 'BACKUP') {
    const higher = find(['higher advert'], atOnce)
    if (higher !== undefined && changed && changed.to < changed.from) return asDisruption(changed.cause)
    const event = find(['reload'], election) ?? (higher ? undefined : find(['address'], atOnce))
    if (event !== undefined) return asDisruption(event.cause)
    const other = higher ?? find(['recovery'], atOnce)
    if (other !== undefined) return asRecovery(other.cause)
    return ofLeader ?? asDisruption(unlogged('keepalived left the MASTER role'))
  }
  // The instance becomes MASTER.
  const lower = find(['lower advert'], election)
  if (lower !== undefined && changed && changed.to > changed.from) return asRecovery(changed.cause)
  if (before?.to === 'stopped' || before?.to === 'FAULT')
    return asRecovery(
      find(['start', 'recovery'], election)?.cause ?? { kind: 'start', text: 'keepalived started' },
    )
  // A promotion within one election after a start, a recovery or an unexplained change keeps the cause of that change.
  const isReturning = before !== undefined && (!before.isUpset || before.cause.kind === 'unlogged')
  if (isReturning && before.cause.kind !== 'higher advert' && time - before.time <= election)
    return asRecovery(before.cause)
  if (before?.cause.kind === 'address' && time - before.time <= election) return asRecovery(before.cause)
  const own = find(['stall'], atOnce) ?? (lower && find(['reload'], election))
  if (own !== undefined) return own.cause.kind === 'stall' ? asDisruption(own.cause) : asRecovery(own.cause)
  if (lower !== undefined) return asDisruption(lower.cause)
  return ofLeader ?? asDisruption({ kind: 'no adverts', text: 'the adverts of the MASTER stopped' })
}
