/**
 * Builds the VRRP state machine for one election, in the state that the directors report. An election is a set of instances
 * that affect each other. Of an instance, `unit` is its sync group (or itself alone), and `circle` has all instances with its
 * network and virtual_router_id. `stances` are their initial states, in the order of `wiring.instances`.
 */
import { type AdvertAssumptions, type AdvertRefusal, findRefusal, hasSwitch } from './adverts.ts'
import { postponesAdverts } from './clock.ts'
import type { DirectorInstance, VrrpElection } from './layout.ts'
import {
  findDownTimer,
  type InstanceCondition,
  isHolding,
  isLive,
  type Role,
  receiveAsBackup,
  type SimulatedInstance,
  type VrrpMachine,
  type VrrpSettings,
} from './machine.ts'
import { startsAsMasterAtOnce } from './priority.ts'

/**
 * The maximum number of instances with one virtual_router_id that is simulated.
 * No real network has more, and the work grows with the square of the number.
 */
export const maxInstancesPerRouterId = 64

/** The part of an election that no event changes: its instances, their settings, and the advert paths between them. */
interface AdvertTopology {
  readonly instances: readonly DirectorInstance[]
  readonly settings: readonly VrrpSettings[]
  /** The advert paths. `from` and `to` are indexes into `instances`. `places` maps each instance to its index. */
  readonly wires: readonly {
    readonly from: number
    readonly to: number
    readonly refusal: AdvertRefusal | undefined
  }[]
  readonly places: ReadonlyMap<DirectorInstance, number>
}

/** The state of an instance before the event. */
export interface InitialInstanceState {
  readonly role: Role
  readonly condition: InstanceCondition
  /** The part of its priority that no known tracker explains. */
  readonly offset: number
  /** It is in FAULT state for an unknown reason. */
  readonly isStuck: boolean
  /** It is not in FAULT state, although a tracker should cause that. */
  readonly isExcused: boolean
}

/** The timing of the timers, which cannot be observed. Each simulation run assumes other values. */
export interface TimerPhases {
  /** The part of its interval that has passed since the last advert of an instance, from 0 to 1. */
  readonly phaseOf: (instance: DirectorInstance) => number
  readonly latenessOf: (instance: DirectorInstance) => number
}

export interface InitialMachineState {
  readonly wiring: AdvertTopology
  readonly stances: readonly InitialInstanceState[]
  readonly isFiltered: (sender: DirectorInstance, receiver: DirectorInstance) => boolean
  readonly winsTie: VrrpMachine['winsTie']
}

const wirings = new WeakMap<VrrpElection, Map<string, AdvertTopology>>()
const filtered: AdvertRefusal = { reason: 'packet filter', isLost: true }

export function findAdvertTopology(election: VrrpElection, guesses: AdvertAssumptions): AdvertTopology {
  const known = wirings.getOrInsertComputed(election, () => new Map())
  return known.getOrInsertComputed(`${guesses.version} ${guesses.peersDiffer} ${guesses.isHeldBack}`, () => {
    const { instances } = election
    const places = new Map(instances.map((instance, at) => [instance, at]))
    const wires = instances.flatMap((sender, from) =>
      (sender.circle.length > maxInstancesPerRouterId ? [] : sender.circle)
        .filter(({ director }) => director !== sender.director)
        .map(receiver => ({
          from,
          to: places.get(receiver) ?? from,
          refusal: findRefusal(sender, receiver, guesses),
        })),
    )
    return { instances, settings: instances.map(readSettings), wires, places }
  })
}

function readSettings({ instance }: DirectorInstance): VrrpSettings {
  const { advertInterval, version, nopreempt, candidate } = instance
  return {
    interval: Math.max(0.01, advertInterval.value),
    isVersion3: version.value === 3,
    downAdverts: candidate?.conduct?.downAdverts ?? 3,
    nopreempt: nopreempt !== undefined,
    preemptDelay: candidate?.preemptDelay ?? 0,
    answersLower: !hasSwitch(instance, 'lower_prio_no_advert'),
    answersHigher: hasSwitch(instance, 'higher_prio_send_advert'),
    ignoresAdverts: hasSwitch(instance, 'owner_ignore_adverts'),
    isEager: startsAsMasterAtOnce(instance),
  }
}

/** Builds the machine at time 0. `isFiltered` says which adverts get lost on the network, and `winsTie` decides a tie. */
export function assembleMachine(
  { wiring, stances, isFiltered, winsTie }: InitialMachineState,
  phases: TimerPhases,
): VrrpMachine {
  const units = new Map<readonly DirectorInstance[], SimulatedInstance[]>()
  const nodes = wiring.instances.map((instance, at) => {
    const { role, condition } = stances[at] as InitialInstanceState
    const settings = wiring.settings[at] as VrrpSettings
    const unit = units.getOrInsertComputed(instance.unit, () => [])
    const node: SimulatedInstance = {
      member: instance,
      settings,
      unit,
      incoming: [],
      outgoing: [],
      lateness: phases.latenessOf(instance),
      role,
      condition,
      wants: false,
      due: Infinity,
      downTimer: 0,
      masterInterval: settings.interval,
      lastSender: undefined,
      preemptsAt: undefined,
      notBefore: -Infinity,
      deafUntil: 0,
      changes: [],
    }
    unit.push(node)
    return node
  })
  for (const wire of wiring.wires) {
    const [from, to] = [nodes[wire.from] as SimulatedInstance, nodes[wire.to] as SimulatedInstance]
    const link = {
      from,
      to,
      refusal: !wire.refusal?.isLost && isFiltered(from.member, to.member) ? filtered : wire.refusal,
    }
    from.outgoing.push(link)
    to.incoming.push(link)
  }
  const machine: VrrpMachine = { nodes, now: 0, queue: [], winsTie }
  setTimers(machine, phases)
  for (const unit of units.values()) if (unit[0]?.role === 'BACKUP') setWaiting(unit, phases)
  return machine
}

/** Sets the timers as if each BACKUP had received the last advert of each MASTER. */
function setTimers(machine: VrrpMachine, { phaseOf }: TimerPhases): void {
  for (const node of machine.nodes) {
    const passed = phaseOf(node.member) * node.settings.interval
    node.downTimer = findDownTimer(node)
    if (node.role === 'BACKUP') node.due = node.downTimer - passed + node.lateness
    else if (node.role === 'MASTER') node.due = node.settings.interval - passed + node.lateness
  }
  for (const node of machine.nodes) {
    if (node.role !== 'BACKUP') continue
    const heard = node.incoming.filter(isLive)
    for (const link of heard) {
      // The node is BACKUP, so it has accepted this sender before their settings came to differ.
      if (heard.length === 1) node.lastSender = link.from
      const missed = link.from.incoming.some(postponesAdverts) ? node.settings.downAdverts : 1
      machine.now = -phaseOf(link.from.member) * missed * link.from.settings.interval
      receiveAsBackup(machine, link, link.from.condition.priority)
    }
  }
  machine.now = 0
}

/**
 * Sets the state of BACKUPs that are waiting to preempt.
 * If one member holds a sync group back, the others have long wanted to take over. Otherwise a preempt_delay is running.
 */
function setWaiting(unit: readonly SimulatedInstance[], { phaseOf }: TimerPhases): void {
  const eager = unit.filter(node => !node.incoming.some(isHolding))
  for (const node of eager) {
    const rest = 1 - phaseOf(node.member)
    if (eager.length < unit.length) {
      node.wants = true
      node.preemptsAt &&= -Infinity
      node.due = rest * findDownTimer(node)
    } else node.preemptsAt &&= rest * node.settings.preemptDelay
  }
}
