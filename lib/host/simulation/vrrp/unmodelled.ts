/** Finds the features of an election or an event that the simulation does not model, and returns a doubt for them. */

import type { DescribedModel } from '#keepalived-conf/configuration.ts'
import { findTraits, hasSwitch } from './adverts.ts'
import { maxInstancesPerRouterId } from './assemble.ts'
import { readTrackerValue, stateOf } from './assumed-state.ts'
import type { Doubt } from './failover-result.ts'
import { familyOf } from './identity.ts'
import type { DirectorInstance, VrrpElection } from './layout.ts'
import type { PreEventState } from './pre-event-state.ts'
import { findEffect, startsAsMasterAtOnce, vrrpOwnerPriority } from './priority.ts'
import type { SimulationEvent } from './steps.ts'
import { keyOfTracker, listWatches } from './trackers.ts'

export function notModelled(director: string, subject: string): Doubt {
  return { director, kind: 'not modelled', subject }
}

const crashes = new WeakMap<DescribedModel, boolean>()

const blindSpots = new WeakMap<VrrpElection, Doubt | undefined>()

/** Returns a doubt if the election or the event has a feature that the model cannot simulate at all. */
export function findUnsupportedFeature(election: VrrpElection, event: SimulationEvent): Doubt | undefined {
  const { instances } = election
  // `candidate.conduct` has the trackers and timers of an instance. The description of a director may lack them.
  const undescribed = instances.find(({ instance }) => instance.candidate?.conduct === undefined)
  // If only one director is left, no priority matters.
  const hasOneSuccessor = () =>
    (event.kind === 'dies' || event.kind === 'stops') &&
    new Set(instances.map(({ director }) => director)).size <= 2
  if (undescribed !== undefined && !hasOneSuccessor())
    return { director: undescribed.director, kind: 'no candidate', subject: undescribed.instance.name }
  const own = instances.filter(({ director }) => director === event.director)
  if ((event.kind === 'fails' || event.kind === 'recovers') && own.some(isMiscounted))
    return notModelled(event.director, 'a script with weight 0 reverse')
  if (event.kind === 'starts' && own.some(racesWithDelay))
    return notModelled(event.director, 'priority 255 with a delay at the start')
  if (event.kind === 'starts' && own.some(missesSequence))
    return notModelled(event.director, 'a start with priority 255 and auth_type AH')
  const started = event.kind === 'starts' ? own[0]?.host.model : undefined
  const model = event.kind === 'reloads' ? event.model : started
  if (event.director !== undefined && model !== undefined && crashes.getOrInsertComputed(model, mayCrash))
    return notModelled(
      event.director,
      `unicast after multicast on one interface (keepalived ${model.global.version} may crash)`,
    )
  return blindSpots.getOrInsertComputed(election, findUnmodelled)
}

/**
 * True if the instance tracks a script with `weight 0 reverse`.
 * After a reload, keepalived miscounts the faults of such an instance, and nothing shows that.
 */
function isMiscounted({ instance }: DirectorInstance): boolean {
  return listWatches(instance).some(
    watch => watch.kind === 'script' && watch.weight === 0 && watch.isReversed,
  )
}

/**
 * True if the first timer of the instance expires together with the startup delay.
 * If the timer wins, the VIPs are bound up to two adverts later.
 */
function racesWithDelay(instance: DirectorInstance): boolean {
  const { startup = 0, afterBoot = 0 } = instance.host.model.global.delays ?? {}
  return (
    startsAsMasterAtOnce(instance.instance) &&
    startup + afterBoot > 0 &&
    findTraits(instance, {}).isDeafWhileDelayed
  )
}

/** True if the instance sends AH adverts before it has received the sequence number of the MASTER, which may then reject them. */
function missesSequence(instance: DirectorInstance): boolean {
  return startsAsMasterAtOnce(instance.instance) && instance.instance.authentication?.type === 'AH'
}

/**
 * Returns a doubt if AH adverts pass in only one direction. With AH, keepalived rejects an old sequence number, and a
 * director that does not hear the other one cannot learn the new one.
 */
export function findReplay({ wiring: { instances, wires }, isFiltered }: PreEventState): Doubt | undefined {
  const usesAh = (at: number): boolean => instances[at]?.instance.authentication?.type === 'AH'
  const open = wires.filter(
    ({ from, to, refusal }) =>
      usesAh(from) &&
      refusal === undefined &&
      !isFiltered(instances[from] as DirectorInstance, instances[to] as DirectorInstance),
  )
  const pairs = new Set(open.map(({ from, to }) => `${from} ${to}`))
  const oneWay = open.find(({ from, to }) => !pairs.has(`${to} ${from}`))
  return (
    oneWay &&
    notModelled(
      (instances[oneWay.from] as DirectorInstance).director,
      'auth_type AH with adverts in only one direction',
    )
  )
}

/**
 * Returns a doubt if one interface of an instance recovers while another one is still down, or if the other one follows and
 * restarts the instance.
 */
export function findEarlyReturn({ wiring, world }: PreEventState, event: SimulationEvent): Doubt | undefined {
  if (event.kind !== 'recovers' || event.tracker.kind !== 'interface') return undefined
  const isAffected = (instance: DirectorInstance): boolean => {
    const down = listWatches(instance.instance).filter(
      watch =>
        watch.kind === 'interface' &&
        findEffect(watch, readTrackerValue(world, instance, keyOfTracker(watch))) === 'FAULT',
    )
    const state = stateOf(world.reports, instance)
    const hasLeftFault = typeof state === 'object' && state.role !== 'FAULT'
    return (
      (down.length > 1 || hasLeftFault) &&
      down.some(({ name }) => name === event.tracker.name) &&
      findTraits(instance, {}).sharesFaultFlag
    )
  }
  const isFound = wiring.instances.some(
    instance => instance.director === event.director && isAffected(instance),
  )
  return isFound ? notModelled(event.director, 'the return of one of two failed interfaces') : undefined
}

/**
 * True if keepalived 2.1 may crash with this configuration: its already_exist_sock() reads the unicast address of a
 * multicast socket.
 */
function mayCrash({ global, instances }: DescribedModel): boolean {
  if (!global.version.startsWith('2.1.')) return false
  const sockets = new Set<string>()
  return instances.some(instance => {
    const socket = `${instance.ownInterface ?? instance.interface?.value} ${familyOf(instance)} ${instance.authentication?.type === 'AH'}`
    if (instance.unicastPeers.length === 0) sockets.add(socket)
    return instance.unicastPeers.length > 0 && sockets.has(socket)
  })
}

function findUnmodelled({ instances, claimedVips }: VrrpElection): Doubt | undefined {
  for (const instance of instances) {
    const subject = describeUnmodelled(instance)
    if (subject !== undefined) return notModelled(instance.director, subject)
  }
  for (const { claims } of claimedVips) {
    const hosts = new Set<unknown>()
    const first = claims[0]?.member as DirectorInstance
    for (const { member: instance } of claims) {
      if (hosts.has(instance.host)) return notModelled(instance.director, 'a VIP in two instances')
      hosts.add(instance.host)
      const isAlike =
        instance.instance.routerId?.value === first.instance.routerId?.value &&
        familyOf(instance.instance) === familyOf(first.instance)
      if (isAlike && instance.circle !== first.circle)
        return notModelled(instance.director, `another interface for ${instance.instance.name}`)
    }
  }
  return undefined
}

function describeUnmodelled({ instance, circle, director }: DirectorInstance): string | undefined {
  if (circle.length > maxInstancesPerRouterId)
    return `more than ${maxInstancesPerRouterId} instances with one virtual_router_id`
  const others = circle.flatMap(instance => (instance.director === director ? [] : instance.instance))
  if (
    instance.priority.value === vrrpOwnerPriority &&
    others.some(({ priority }) => priority.value === vrrpOwnerPriority)
  )
    return 'priority 255 on two directors'
  if (
    instance.version.value === 3 &&
    hasSwitch(instance, 'v3_checksum_as_v2') &&
    !others.every(other => hasSwitch(other, 'v3_checksum_as_v2'))
  )
    return 'v3_checksum_as_v2'

  return instance.candidate?.conduct?.unmodelled[0]
}
