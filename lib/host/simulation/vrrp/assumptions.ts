/**
 * Lists the assumptions to simulate for what the directors' reports leave open about an election.
 * An unknown fact only matters if another assumption gives another result. Its `doubt` is then reported.
 * An election is a set of instances that affect each other. `circle` has all instances with one network and virtual_router_id.
 */
import type { DescribedModel } from '#keepalived-conf/configuration.ts'
import { unknownVersion } from '#keepalived-conf/version.ts'
import { findTraits, hasSwitch, listsPeer } from './adverts.ts'
import { findAdvertTopology, maxInstancesPerRouterId } from './assemble.ts'
import {
  type AssumedState,
  type Assumption,
  isDoubtfulProcess,
  isDroppable,
  readTrackerValue,
  reportOf,
  stateOf,
} from './assumed-state.ts'
import type { Doubt } from './failover-result.ts'
import { familyOf } from './identity.ts'
import type { DirectorInstance, VrrpElection } from './layout.ts'
import { findPreEventState, type PreEventState } from './pre-event-state.ts'
import { findEffect, startsAsMasterAtOnce, vrrpOwnerPriority } from './priority.ts'
import type { SimulationEvent } from './steps.ts'
import { keyOfTracker, listWatches } from './trackers.ts'
import { typicalVersions } from './traits.ts'

/**
 * The maximum number of a director's trackers with unknown state that are each assumed to fail alone.
 * In addition, all of them are assumed to fail together.
 */
const maxUnseen = 6

const known = new WeakMap<AssumedState['reports'], Map<VrrpElection, readonly PreEventState[]>>()

/** Returns the states before the event that the fewest reports contradict (`misfits`). The first is the most likely one. */
export function listPreEventStates(
  election: VrrpElection,
  reports: AssumedState['reports'],
): readonly PreEventState[] {
  const make = (assumption: Assumption): PreEventState => findPreEventState(election, { reports, assumption })
  return known
    .getOrInsertComputed(reports, () => new Map())
    .getOrInsertComputed(election, () => {
      const unseen = listUnseen(election, reports)
      const all = [
        {},
        ...listAbsences(election, reports),
        ...unseen,
        ...listDroppedScripts(election),
        ...listDroppedProcesses(election),
      ].map(make)
      const min = Math.min(...all.map(({ misfits }) => misfits))
      const fitting = all.filter(({ misfits }) => misfits === min)
      const best = fitting[0] as PreEventState
      return [
        ...fitting,
        ...addFailures(best.world.assumption, unseen)
          .map(make)
          .filter(({ misfits }) => misfits <= min),
        ...listGuesses(election, best).map(guess => make({ ...best.world.assumption, ...guess })),
      ]
    })
}

/**
 * Combines a failure that the reports prove on one director with the possible failures on the others, whose trackers are
 * still unknown.
 */
function addFailures(proved: Assumption, unseen: readonly Assumption[]): Assumption[] {
  const { failing } = proved
  if (failing === undefined) return []
  return unseen.flatMap(assumption => {
    const both = new Map([...(assumption.failing ?? []), ...failing])
    return both.size > failing.size ? { ...assumption, failing: both } : []
  })
}

/** Returns more states to try for a start or reload: other versions, and that an unexplained FAULT (`isStuck`) ends. */
export function listPreLoadStates(
  election: VrrpElection,
  { world, stances }: PreEventState,
): PreEventState[] {
  const stuck = election.instances.find((_, at) => stances[at]?.isStuck)
  const cures: Assumption[] =
    stuck === undefined
      ? []
      : [{ isCured: true, doubt: { director: stuck.director, kind: 'tracker unseen' } }]
  return [...listVersions(election), ...cures].map(assumption =>
    findPreEventState(election, { ...world, assumption: { ...world.assumption, ...assumption } }),
  )
}

function listAbsences({ instances }: VrrpElection, reports: AssumedState['reports']): Assumption[] {
  const unknown = Map.groupBy(
    instances.filter(instance => stateOf(reports, instance) === undefined),
    ({ director }) => director,
  )
  return [...unknown].map(([director, [instance]]) => {
    const isSilent = reports.get(director)?.director.keepalived === 'unknown'
    return {
      absent: director,
      doubt: isSilent
        ? { director, kind: 'silent' }
        : { director, kind: 'role unknown', subject: instance?.instance.name },
    }
  })
}

function listUnseen({ instances }: VrrpElection, reports: AssumedState['reports']): Assumption[] {
  return [...Map.groupBy(instances, ({ director }) => director)].flatMap(([director, own]) => {
    const { unseen, director: reported } = reportOf(reports, own[0] as DirectorInstance)
    const isSilent = reported.keepalived === 'unknown'
    if (unseen.size === 0 && !isSilent) return []
    const watches = own
      .flatMap(({ instance }) => listWatches(instance))
      .filter(
        tracker =>
          !tracker.ignoredFor && (isSilent ? tracker.weight !== 0 : unseen.has(keyOfTracker(tracker))),
      )
    const names = new Map(watches.map(watch => [keyOfTracker(watch), watch.name]))
    const keys = [...names.keys()]
    const sets = [...keys.slice(0, maxUnseen).map(key => [key]), ...(keys.length > 1 ? [keys] : [])]
    return sets.map(
      (set): Assumption => ({
        failing: new Map([[director, new Set(set)]]),
        doubt: isSilent
          ? { director, kind: 'silent' }
          : { director, kind: 'tracker unseen', subject: names.get(set[0] ?? '') },
      }),
    )
  })
}

function listDroppedScripts({ instances }: VrrpElection): Assumption[] {
  for (const instance of instances) {
    const script = listWatches(instance.instance).find(watch => isDroppable(instance, watch))
    const kind = instance.host.model.global.version === unknownVersion ? 'version unknown' : 'tracker unseen'
    if (script !== undefined)
      return [{ dropsScripts: true, doubt: { director: instance.director, kind, subject: script.name } }]
  }
  return []
}

function listDroppedProcesses(election: VrrpElection): Assumption[] {
  const instance = election.instances.find(member =>
    listWatches(member.instance).some(watch => isDoubtfulProcess(member, watch)),
  )
  if (instance === undefined) return []
  const { director, host } = instance
  const doubt: Doubt =
    host.model.global.version === unknownVersion
      ? { director, kind: 'version unknown' }
      : notModelled(director, 'track_process in a sync group before keepalived 2.2.0')
  return [{}, ...listDroppedScripts(election)].map(assumption => ({
    ...assumption,
    dropsProcesses: true,
    doubt,
  }))
}

/** Lists the assumptions that the reports cannot rule out. With files alone, the reports are themselves the result of a guess. */
function listGuesses(election: VrrpElection, { wiring, hasUnexplainedSplit }: PreEventState): Assumption[] {
  const director = election.instances[0]?.director ?? ''
  const changesAdverts = (guess: Assumption): boolean =>
    findAdvertTopology(election, guess).wires.some(
      ({ refusal }, at) => refusal?.reason !== wiring.wires[at]?.refusal?.reason,
    )
  const unsure = election.instances.find(
    instance =>
      instance.instance.unicastPeers.length > 0 &&
      instance.circle.length <= maxInstancesPerRouterId &&
      instance.circle.some(
        peer => peer.director !== instance.director && listsPeer(instance, peer) === undefined,
      ),
  )
  const peers: Assumption[] =
    unsure === undefined
      ? []
      : [{ peersDiffer: true, doubt: notModelled(unsure.director, 'unicast_peer without unicast_src_ip') }]
  const skipping = wiring.wires
    .flatMap(({ from, to, refusal }) =>
      refusal?.isSkippable && !wiring.instances[from]?.isNext ? (wiring.instances[to] ?? []) : [],
    )
    .find(({ unit, isNext }) => unit.length > 1 && !isNext)
  const guesses: Assumption[] = [...listVersions(election), ...peers].filter(changesAdverts)
  if (skipping !== undefined) {
    const doubt = notModelled(skipping.director, 'skip_check_adv_addr in a sync group whose files differ')
    guesses.push({ isHeldBack: true, doubt })
  }
  if (hasUnexplainedSplit) {
    const doubt = notModelled(director, 'a network that loses adverts')
    guesses.push({ hearing: 'one way', doubt }, { hearing: 'both ways', doubt })
  }
  return guesses
}

function listVersions({ instances }: VrrpElection): Assumption[] {
  const director = instances.find(({ host }) => host.model.global.version === unknownVersion)?.director
  return director === undefined
    ? []
    : typicalVersions.slice(1).map(version => ({ version, doubt: { director, kind: 'version unknown' } }))
}

function notModelled(director: string, subject: string): Doubt {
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
