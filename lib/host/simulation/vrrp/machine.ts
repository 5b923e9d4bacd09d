/**
 * Simulates the VRRP state machine: the states and timers of instances, as in vrrp.c, vrrp_sync.c and vrrp_scheduler.c of
 * keepalived. Times are in seconds.
 */
import type { AdvertRefusal } from './adverts.ts'
import { preempts } from './election.ts'
import type { DirectorInstance } from './layout.ts'
import { vrrpOwnerPriority } from './priority.ts'

/** The VRRP state of an instance. `off`: its keepalived does not run. */
export type Role = 'MASTER' | 'BACKUP' | 'FAULT' | 'off'

/** The combined effect of all trackers on an instance. */
export interface InstanceCondition {
  readonly priority: number
  readonly isFault: boolean
  /** True while a script without weight has not returned its first result. */
  readonly isWaiting: boolean
  /** True if its interface has no link. */
  readonly isCut: boolean
}

export interface VrrpSettings {
  readonly interval: number
  readonly isVersion3: boolean
  readonly downAdverts: number
  readonly nopreempt: boolean
  readonly preemptDelay: number
  /** Whether, as MASTER, it responds at once to an advert with a lower priority. `answersHigher` is the same for a higher one. */
  readonly answersLower: boolean
  readonly answersHigher: boolean
  readonly ignoresAdverts: boolean
  /** True if it is configured with priority 255 and state MASTER. */
  readonly isEager: boolean
}

/** The changing state of one instance in the simulation. */
export interface SimulatedInstance {
  readonly member: DirectorInstance
  readonly settings: VrrpSettings
  /** The members of its sync group, or itself alone. */
  readonly unit: readonly SimulatedInstance[]
  readonly incoming: AdvertLink[]
  readonly outgoing: AdvertLink[]
  /** The seconds by which its timers expire late. */
  readonly lateness: number
  role: Role
  condition: InstanceCondition
  /** True if its timer has expired, and it waits for the rest of its sync group to take over. */
  wants: boolean
  /** When its timer expires: a MASTER then sends its next advert, and a BACKUP takes over. */
  due: number
  downTimer: number
  /** With version 3, a BACKUP learns the interval from the adverts. */
  masterInterval: number
  lastSender: SimulatedInstance | undefined
  /** The end of preempt_delay, once that has begun. */
  preemptsAt: number | undefined
  /** The end of vrrp_startup_delay. */
  notBefore: number
  /** It ignores all adverts until this time. */
  deafUntil: number
  /** The times at which it became MASTER or stopped being MASTER. */
  readonly changes: number[]
}

export interface AdvertLink {
  readonly from: SimulatedInstance
  readonly to: SimulatedInstance
  readonly refusal: AdvertRefusal | undefined
}

export interface VrrpMachine {
  readonly nodes: readonly SimulatedInstance[]
  now: number
  /** Adverts that were sent and not yet delivered. Delivery takes no time. */
  readonly queue: { readonly from: SimulatedInstance; readonly priority: number }[]
  /** True if the first instance has the higher address. */
  readonly winsTie: (one: DirectorInstance, other: DirectorInstance) => boolean
}

export const never = Infinity

function findSkew({ settings, masterInterval }: SimulatedInstance, priority: number): number {
  return ((256 - priority) / 256) * (settings.isVersion3 ? masterInterval : 1)
}

export function findDownTimer(node: SimulatedInstance): number {
  return node.settings.downAdverts * node.masterInterval + findSkew(node, node.condition.priority)
}

function restartTimer({ now }: VrrpMachine, node: SimulatedInstance): void {
  if (node.role === 'MASTER') node.due = now + node.settings.interval + node.lateness
  else if (node.role === 'BACKUP') node.due = Math.max(now, node.notBefore) + node.downTimer + node.lateness
  else node.due = never
}

function enter(machine: VrrpMachine, node: SimulatedInstance, role: Role): void {
  if ((role === 'MASTER') !== (node.role === 'MASTER')) node.changes.push(machine.now)
  node.role = role
  node.wants = false
  node.preemptsAt = undefined
  node.downTimer = findDownTimer(node)
  restartTimer(machine, node)
}

function send({ queue }: VrrpMachine, from: SimulatedInstance, priority = from.condition.priority): void {
  if (!from.condition.isCut) queue.push({ from, priority })
}

/** Delivers all queued adverts, and the responses to them. */
export function deliver(machine: VrrpMachine): void {
  const { queue, nodes } = machine
  // Limit the deliveries: real responses take time, so they could go back and forth for ever.
  for (let at = 0; at < queue.length && at < 50 * nodes.length; at++) {
    const { from, priority } = queue[at] as VrrpMachine['queue'][number]
    for (const link of from.outgoing) {
      if (link.to.condition.isCut || link.refusal?.isLost || machine.now < link.to.deafUntil) continue
      if (link.to.role === 'BACKUP') receiveAsBackup(machine, link, priority)
      else if (link.to.role === 'MASTER') receiveAsMaster(machine, link, priority)
    }
  }
  queue.length = 0
}

export function isAccepted({ from, to, refusal }: AdvertLink): boolean {
  if (to.settings.ignoresAdverts) return false
  return (
    refusal === undefined ||
    (refusal.isSkippable === true &&
      to.role === 'BACKUP' &&
      to.lastSender?.member.director === from.member.director)
  )
}

/** True if the sender is MASTER, and its adverts arrive. */
export function isLive({ from, to, refusal }: AdvertLink): boolean {
  return (
    from.role === 'MASTER' && !from.condition.isCut && !to.condition.isCut && refusal?.isLost === undefined
  )
}

/** True if the adverts on this link keep a BACKUP in its role permanently. */
export function isHolding(link: AdvertLink): boolean {
  const { from, to } = link
  return (
    isLive(link) &&
    isAccepted(link) &&
    !preempts(to.condition.priority, from.condition.priority, to.settings.nopreempt)
  )
}

export function receiveAsBackup(machine: VrrpMachine, link: AdvertLink, priority: number): void {
  const { from, to: node } = link
  const { now } = machine
  const { nopreempt, preemptDelay, isVersion3 } = node.settings
  const isHeard = isAccepted(link)
  if (isHeard && priority === 0) {
    node.downTimer = findSkew(node, node.condition.priority)
    restartTimer(machine, node)
    return
  }
  const isBetter = preempts(node.condition.priority, priority, nopreempt)
  if (isHeard) node.lastSender = from
  if (!isHeard || (isBetter && (preemptDelay === 0 || (node.preemptsAt ?? never) <= now))) {
    // The advert is ignored, and the timer runs on. During vrrp_startup_delay, keepalived adds the rest of that delay again.
    node.downTimer = Math.max(0, node.due - now - node.lateness)
    if (now < node.notBefore) restartTimer(machine, node)
    return
  }
  if (isVersion3) node.masterInterval = from.settings.interval
  node.preemptsAt = isBetter ? (node.preemptsAt ?? now + preemptDelay + node.lateness) : undefined
  node.wants = false
  node.downTimer = findDownTimer(node)
  restartTimer(machine, node)
}

export function yieldsTo(
  { winsTie }: VrrpMachine,
  { from, to }: AdvertLink,
  priority = from.condition.priority,
): boolean {
  const own = to.condition.priority
  return priority > own || (priority === own && winsTie(from.member, to.member))
}

function receiveAsMaster(machine: VrrpMachine, link: AdvertLink, priority: number): void {
  const { from, to: node } = link
  const { answersLower, answersHigher, isVersion3 } = node.settings
  const isHeard = isAccepted(link)
  if (isHeard && yieldsTo(machine, link, priority)) {
    if (answersHigher) send(machine, node)
    if (isVersion3) node.masterInterval = from.settings.interval
    for (const member of node.unit) enter(machine, member, 'BACKUP')
    return
  }
  if (isHeard && (priority === 0 || answersLower)) send(machine, node)
  if (answersLower) restartTimer(machine, node)
}

export function expireTimer(machine: VrrpMachine, node: SimulatedInstance): void {
  if (node.role === 'MASTER') {
    send(machine, node)
    restartTimer(machine, node)
    return
  }
  node.wants = true
  if (node.unit.every(({ wants }) => wants))
    takeOver(machine, [node, ...node.unit.filter(instance => instance !== node)])
  else {
    node.downTimer = findDownTimer(node)
    restartTimer(machine, node)
  }
}

function takeOver(machine: VrrpMachine, unit: readonly SimulatedInstance[]): void {
  for (const member of unit) {
    enter(machine, member, 'MASTER')
    send(machine, member)
  }
}

/** Stops an instance. With `resigns`, a MASTER announces its end with priority 0. */
export function stopInstance(machine: VrrpMachine, node: SimulatedInstance, resigns: boolean): void {
  if (resigns && node.role === 'MASTER') send(machine, node, 0)
  enter(machine, node, 'off')
}

/** Applies new tracker results to the members of a sync group, or to a single instance. */
export function applyConditions(
  machine: VrrpMachine,
  unit: readonly SimulatedInstance[],
  conditions: ReadonlyMap<DirectorInstance, InstanceCondition>,
): void {
  for (const node of unit) {
    const { priority } = node.condition
    node.condition = conditions.get(node.member) ?? node.condition
    if (node.role !== 'BACKUP' || node.condition.priority === priority) continue
    const downTimer = findDownTimer(node)
    node.due = Math.max(machine.now, node.due + downTimer - node.downTimer)
    node.downTimer = downTimer
  }
  if (unit.some(({ condition }) => condition.isFault)) {
    for (const node of unit) {
      if (node.role === 'MASTER') send(machine, node, 0)
      enter(machine, node, 'FAULT')
    }
  } else if (unit[0]?.role === 'FAULT' && !unit.some(({ condition }) => condition.isWaiting)) {
    const isEager = unit.every(({ wants }) => wants)
    for (const node of unit) node.masterInterval = node.settings.interval
    if (isEager) takeOver(machine, unit)
    else for (const node of unit) enter(machine, node, 'BACKUP')
  }
}

/**
 * Initializes a sync group or a single instance that keepalived has read at its start or at a reload, like
 * vrrp_complete_init() and vrrp_init_state(). `roleOf` returns the role of the same instance before the reload.
 */
export function boot(
  machine: VrrpMachine,
  unit: readonly SimulatedInstance[],
  roleOf: (node: SimulatedInstance) => Role,
): void {
  const isFault = unit.some(({ condition }) => condition.isFault)
  const isEager = unit.every(
    ({ settings, condition }) => settings.isEager && condition.priority === vrrpOwnerPriority,
  )
  if (isFault || unit.some(({ condition }) => condition.isWaiting)) {
    for (const node of unit) {
      enter(machine, node, 'FAULT')
      node.wants = isEager && !isFault
    }
  } else if (unit.every(node => roleOf(node) === 'MASTER')) takeOver(machine, unit)
  else {
    const takesOverAtOnce = isEager && !unit.some(node => roleOf(node) === 'BACKUP')
    for (const node of unit) {
      enter(machine, node, 'BACKUP')
      node.wants = takesOverAtOnce || roleOf(node) === 'MASTER'
      if (node.wants)
        node.downTimer = takesOverAtOnce ? 0 : node.masterInterval + findSkew(node, vrrpOwnerPriority)
      restartTimer(machine, node)
    }
  }
}
