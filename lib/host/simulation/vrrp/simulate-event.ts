/**
 * Simulates an event in keepalived's VRRP.
 * It runs the timers of all instances that the event concerns, from the state that the directors report.
 * It repeats that for each assumption about what is unknown: a result is only certain if all runs agree.
 */

import type {
  Event,
  InstanceState,
  SimulatedCluster,
  SimulatedDirector,
  TrackerRef,
} from '../cluster-state.ts'
import { type AssumedState, findReports } from './assumed-state.ts'
import type { FailoverResult, VipFailoverResult } from './failover-result.ts'
import { type ElectionLayout, findLayout, type VrrpElection } from './layout.ts'
import { type ElectionResult, resolveElection, resolveUntouchedElection } from './resolve.ts'
import { dropSecondaries } from './secondary-addresses.ts'
import { findTrackers, isSameTracker, keyOfTracker } from './trackers.ts'

/** Runs the timers of keepalived for one event, and returns where each VIP ends up. */
export function simulateEvent(situation: SimulatedCluster, event: Event): FailoverResult {
  const { directors } = situation
  const director = directors.find(({ name }) => name === event.director)
  const next =
    director !== undefined && event.kind === 'reloads' ? { ...director, model: event.model } : undefined
  const layout = findLayout(directors, next)
  const reports = findReports(situation)
  const resolved = new Map(
    listConcerned(layout, event).map(election => [election, resolveElection(election, reports, event)]),
  )
  const resultsOfUntouched = makeUntouchedLookup(reports, event.director)
  const vips: VipFailoverResult[] = []
  for (const election of layout.elections)
    for (const outcome of resolved.get(election)?.vips ?? resultsOfUntouched(election)) vips.push(outcome)
  const changed = directors.map(simulatedDirector =>
    simulatedDirector === director ? apply(simulatedDirector, event) : simulatedDirector,
  )
  const after = { ...situation, directors: addStates(changed, resolved.values()) }
  return dropSecondaries(situation, { after, vips })
}

function listConcerned({ elections, users }: ElectionLayout, event: Event): VrrpElection[] {
  if (event.kind === 'fails' || event.kind === 'recovers')
    return [...(users.get(event.director)?.get(keyOfTracker(event.tracker)) ?? [])]
  return elections.filter(({ instances }) => instances.some(({ director }) => director === event.director))
}

const untouchedCache = new WeakMap<
  AssumedState['reports'],
  Map<string, WeakMap<VrrpElection, readonly VipFailoverResult[]>>
>()

/** Returns a cached lookup of the results for elections that an event does not touch. All failures of a director share them. */
function makeUntouchedLookup(
  reports: AssumedState['reports'],
  director: string,
): (election: VrrpElection) => readonly VipFailoverResult[] {
  const known = untouchedCache
    .getOrInsertComputed(reports, () => new Map())
    .getOrInsertComputed(director, () => new WeakMap())
  const make = (election: VrrpElection): readonly VipFailoverResult[] =>
    resolveUntouchedElection(election, reports, director)
  return election => known.getOrInsertComputed(election, make)
}

/** Applies an event to a director, except for the roles of its instances. */
function apply(director: SimulatedDirector, event: Event): SimulatedDirector {
  switch (event.kind) {
    case 'dies':
      return { ...director, keepalived: 'host down', instances: {} }
    case 'stops':
      return director.keepalived === 'host down'
        ? director
        : { ...director, keepalived: 'stopped', instances: {} }
    case 'starts':
      return { ...director, keepalived: 'running' }
    case 'fails':
    case 'recovers': {
      const isOther = (ref: TrackerRef): boolean => !isSameTracker(ref, event.tracker)
      const failing = [
        ...director.failing.filter(isOther),
        ...(event.kind === 'fails' ? [event.tracker] : []),
      ]
      return { ...director, failing, unseen: director.unseen.filter(isOther) }
    }
    case 'reloads':
      return {
        ...director,
        model: event.model,
        instances: {},
        failing: translateFailing(director, event.model),
      }
  }
}

/**
 * Translates the failing trackers for a reloaded configuration.
 * With a new `reverse`, the same result of a tracker has the opposite meaning.
 */
function translateFailing(
  { model, failing }: SimulatedDirector,
  next: SimulatedDirector['model'],
): TrackerRef[] {
  const [old, fresh] = [findTrackers(model), findTrackers(next)]
  const failed = new Set(failing.map(keyOfTracker))
  const isKept = (key: string): boolean => old.has(key) && fresh.has(key)
  const kept = [...fresh].filter(
    ([key, { healthy }]) => isKept(key) && old.get(key)?.[failed.has(key) ? 'failed' : 'healthy'] !== healthy,
  )
  return [...failing.filter(ref => !isKept(keyOfTracker(ref))), ...kept.map(([, { tracked }]) => tracked)]
}

/** Returns the directors with the roles and priorities that the elections have ended in. */
export function addStates(
  directors: readonly SimulatedDirector[],
  resolved: Iterable<ElectionResult>,
): SimulatedDirector[] {
  const changes = new Map<string, [string, InstanceState][]>()
  const known = new Map(directors.map(({ name, instances }) => [name, instances]))
  for (const { states } of resolved) {
    for (const [{ director, instance }, state] of states) {
      const old = known.get(director)?.[instance.name]
      if (old?.role !== state.role || old.priority !== state.priority)
        changes.getOrInsert(director, []).push([instance.name, state])
    }
  }
  return directors.map(director => {
    const own = changes.get(director.name)
    return own === undefined
      ? director
      : { ...director, instances: { ...director.instances, ...Object.fromEntries(own) } }
  })
}
