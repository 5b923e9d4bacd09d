/** Reconstructs from keepalived's log when each VRRP instance changed its role, and which logged event caused each change. */

import type { Cause, LogLine, Transition, VrrpState } from './event.ts'
import { failures, readSign, type Sign, type SignKind } from './signs.ts'
import { followTransitions } from './transitions.ts'

/** One change in the role history of an instance. Times are in milliseconds since the epoch. */
export interface Step {
  readonly time: number
  /** `stopped`: keepalived has ended. undefined: the role stays, but the other directors may have taken over. */
  readonly to?: VrrpState | 'stopped'
  /** The logged event that preceded the change. */
  readonly cause: Cause
  /** True if the change begins a disruption. The other changes are recoveries from one. */
  readonly isUpset: boolean
  /** True for the first role after a start or reload. */
  readonly isInitial?: boolean
}

export interface RoleHistory {
  /** Oldest first. */
  readonly steps: Step[]
  /** The last change of priority since the start or reload of keepalived. */
  priority?: PriorityChange
}

export interface PriorityChange {
  readonly time: number
  readonly from: number
  readonly to: number
  readonly cause: Cause
}

/** Kinds of causes that lie on another host, or between the hosts. */
export const foreignKinds: readonly string[] = ['no adverts', 'lower advert']

interface Seen extends Sign {
  readonly time: number
  /** The number of its line. */
  readonly at: number
}

interface Followed extends RoleHistory {
  role?: Step
  /** The number of the line of `role`. */
  at: number
  /** The last event of each kind that names this instance. */
  readonly signs: Map<SignKind, Seen>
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
export function followRoles(
  lines: readonly LogLine[],
  intervals: ReadonlyMap<string, number> = new Map(),
): ReadonlyMap<string, RoleHistory> {
  const instances = new Map<string, Followed>()
  const common = new Map<SignKind, Seen>()
  const readTransition = followTransitions()
  const follow = (name: string): Followed | undefined =>
    instances.size < maxInstances
      ? instances.getOrInsertComputed(name, () => ({ steps: [], at: -1, signs: new Map() }))
      : instances.get(name)
  const intervalOf = (name: string): number => (intervals.get(name) ?? 1) * 1000
  // A stop concerns each instance, also if its role is older than these lines.
  for (const name of intervals.keys()) follow(name)
  const signs = lines.map(readSign)
  const counted = new Set(
    signs.filter(each => each && ofProcess.includes(each.cause.kind)).slice(-maxPerProcess),
  )
  let latest: Step | undefined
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
      if (counted.has(sign)) for (const [name, each] of instances) noteProcess(each, seen, intervalOf(name))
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

function addStep(instance: Followed, step: Step, at: number): void {
  instance.steps.push(step)
  if (step.to !== undefined) Object.assign(instance, { role: step, at })
}

/** Finds the newest event of these kinds within so many milliseconds, and after the last change of role. */
type Find = (kinds: readonly SignKind[], within: number) => Seen | undefined

function lookBack({ signs, at }: Followed, common: ReadonlyMap<SignKind, Seen>, now: number): Find {
  return (kinds, within) =>
    kinds
      .flatMap(kind => [signs.get(kind) ?? [], common.get(kind) ?? []].flat())
      .filter(each => each.at >= at && now - each.time <= within)
      .toSorted((one, other) => other.at - one.at)[0]
}

function explainPriority({ time, cause, numbers: [from = 0, to = 0] }: Seen, find: Find): PriorityChange {
  const before = find(to < from ? failures : ['recovery'], atOnce) ?? find(['reload'], atOnce)
  if (before === undefined) return { time, from, to, cause }
  const detail = [before.cause.detail ?? [], `priority ${cause.detail}`].flat().join(', ')
  return { time, from, to, cause: { ...before.cause, detail } }
}

const ofProcess: readonly SignKind[] = ['start', 'stop', 'crash', 'reload', 'stall']
const unclean: Cause = { kind: 'crash', text: 'keepalived started again without a clean stop' }

/**
 * Records a start, stop, crash, reload or stall of keepalived for an instance.
 * These may end the adverts of a MASTER, but keepalived logs no change of role.
 */
function noteProcess(instance: Followed, { cause, time, at, numbers }: Seen, interval: number): void {
  const role = instance.role?.to
  const isUpset = role === 'MASTER' || role === undefined
  if (cause.kind === 'stall') {
    // The other director waits for three adverts, and one of them is late anyway.
    if (isUpset && (numbers[0] ?? 0) * 1000 >= 2 * interval) addStep(instance, { time, cause, isUpset }, at)
    return
  }
  instance.priority = undefined
  if (cause.kind !== 'reload' && role !== 'stopped' && (cause.kind !== 'start' || role !== undefined))
    addStep(instance, { time, to: 'stopped', cause: cause.kind === 'start' ? unclean : cause, isUpset }, at)
}

type Explanation = Pick<Step, 'cause' | 'isUpset'>

const upset = (cause: Cause): Explanation => ({ cause, isUpset: true })
const wayBack = (cause: Cause): Explanation => ({ cause, isUpset: false })

/**
 * Returns the cause for a change that the log does not explain.
 * Without --log-detail, keepalived logs neither a tracked file nor a lost address.
 */
const unlogged = (what: string): Cause => ({ kind: 'unlogged', text: `${what} without a logged cause` })

/**
 * Returns the cause of a role change, and whether it begins a disruption.
 * `leader` is the change in its sync group that the instance follows.
 */
function explain(
  { to, initial }: Transition,
  time: number,
  { role: before, priority }: Followed,
  find: Find,
  interval: number,
  leader: Step | undefined,
): Explanation {
  /** A BACKUP becomes MASTER within this time. */
  const election = 4 * interval + atOnce
  const changed =
    priority && time - priority.time <= preemptDelay && find(['priority'], preemptDelay) && priority
  const ofLeader = leader && { cause: leader.cause, isUpset: leader.isUpset }
  if (to === 'FAULT') {
    const sign = find(failures, atOnce) ?? find(['reload'], atOnce)
    return upset(sign?.cause ?? leader?.cause ?? unlogged('keepalived entered FAULT state'))
  }
  if (to === 'BACKUP' && (initial || before?.to === 'stopped'))
    return wayBack({ kind: 'start', text: 'keepalived started' })
  if (to === 'BACKUP' && before?.to === 'FAULT')
    return wayBack(
      find(['recovery', 'reload'], atOnce)?.cause ?? { kind: 'recovery', text: 'the fault ended' },
    )
  if (to === 'BACKUP') {
    const higher = find(['higher advert'], atOnce)
    if (higher !== undefined && changed && changed.to < changed.from) return upset(changed.cause)
    const own = find(['reload'], election) ?? (higher ? undefined : find(['address'], atOnce))
    if (own !== undefined) return upset(own.cause)
    const other = higher ?? find(['recovery'], atOnce)
    if (other !== undefined) return wayBack(other.cause)
    return ofLeader ?? upset(unlogged('keepalived left the MASTER role'))
  }
  const lower = find(['lower advert'], election)
  if (lower !== undefined && changed && changed.to > changed.from) return wayBack(changed.cause)
  if (before?.to === 'stopped' || before?.to === 'FAULT')
    return wayBack(
      find(['start', 'recovery'], election)?.cause ?? { kind: 'start', text: 'keepalived started' },
    )
  const isReturning = before !== undefined && (!before.isUpset || before.cause.kind === 'unlogged')
  if (isReturning && before.cause.kind !== 'higher advert' && time - before.time <= election)
    return wayBack(before.cause)
  if (before?.cause.kind === 'address' && time - before.time <= election) return wayBack(before.cause)
  const own = find(['stall'], atOnce) ?? (lower && find(['reload'], election))
  if (own !== undefined) return own.cause.kind === 'stall' ? upset(own.cause) : wayBack(own.cause)
  if (lower !== undefined) return upset(lower.cause)
  return ofLeader ?? upset({ kind: 'no adverts', text: 'the adverts of the MASTER stopped' })
}
