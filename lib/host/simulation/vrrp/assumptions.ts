/**
 * Lists the assumptions to simulate for what the directors' reports leave open about an election.
 * An unknown fact only matters if another assumption gives another result. Its `doubt` is then reported.
 * An election is a set of instances that affect each other. `circle` has all instances with one network and virtual_router_id.
 */
import { unknownVersion } from '#keepalived-conf/version.ts'
import { listsPeer } from './adverts.ts'
import { findAdvertTopology, maxInstancesPerRouterId } from './assemble.ts'
import {
  type AssumedState,
  type Assumption,
  isDoubtfulProcess,
  isDroppable,
  reportOf,
  stateOf,
} from './assumed-state.ts'
import type { Doubt } from './failover-result.ts'
import type { DirectorInstance, VrrpElection } from './layout.ts'
import { findPreEventState, type PreEventState } from './pre-event-state.ts'
import { keyOfTracker, listWatches } from './trackers.ts'
import { typicalVersions } from './traits.ts'
import { notModelled } from './unmodelled.ts'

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
