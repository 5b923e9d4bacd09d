/**
 * Converts between occurrences and the format of 0.12.0, which had the separate keys `spells`, `onsets` and `outages` in its
 * state directory and in its snapshots.
 */

import { uniqueBy } from '@lvs/checks/core'
import { undefinedIfEmpty } from '#core/lists.ts'
import { identifyOccurrence, measureSince } from './occurrence-times.ts'
import type { Occurrence } from './occurrences.ts'
import type { SettingsHistory } from './settings/schema.ts'
import type { Snapshot } from './snapshot.ts'

/** Reads the occurrences of a snapshot of 0.12.0. Its `spells` and `onsets` already include its own run. */
export function readOlderOccurrences({ spells = [], past, outages = [], ended }: Snapshot): Occurrence[] {
  return [
    ...spells,
    ...readOnsets(past?.onsets ?? [], ended),
    ...outages.map(outage => readOutage(outage, ended - outage.seconds * 1000)),
  ]
}

const episodeKinds: readonly Occurrence['kind'][] = ['lost server', 'absence', 'downtime', 'fault']
const maxOutageAgeMs: number = 600_000

/**
 * Adds `spells`, `outages` and `past.onsets` to a snapshot, because 0.12.0 has released them in the JSON of `status`.
 * @param current the occurrences that include the run of this snapshot
 */
export function addOlderKeys(snapshot: Snapshot, current: readonly Occurrence[]): Snapshot {
  const { sightings, past, ended, hasNoStore } = snapshot
  if (sightings === undefined || hasNoStore) return snapshot
  const episodes = current.filter(({ kind }) => episodeKinds.includes(kind))
  const earlier = sightings.list.filter(each => each.kind === 'outage' && ended - each.last < maxOutageAgeMs)
  const latest = uniqueBy(
    earlier.sort((one, other) => one.last - other.last),
    identifyOccurrence,
  )
  const outages = latest.map(({ subject: service, pool, isOfPage, last }) => ({
    service,
    pool,
    isOfPage,
    seconds: measureSince(last, snapshot),
  }))
  const onsets = current
    .filter(({ kind, after }) => kind === 'problem' && after === undefined)
    .map(({ subject: problem, before: time, active = [] }) => ({
      problem,
      before: time === undefined ? undefined : { time, active },
    }))
  return {
    ...snapshot,
    spells: undefinedIfEmpty(episodes),
    outages: undefinedIfEmpty(outages),
    past: past && { ...past, onsets },
  }
}

export function readOnsets(onsets: SettingsHistory['onsets'], last: number): Occurrence[] {
  return onsets.map(({ problem, before }) => ({
    kind: 'problem',
    subject: problem,
    before: before?.time,
    active: before?.active,
    first: last,
    last,
  }))
}

type OlderOutage = Pick<Occurrence, 'pool' | 'isOfPage'> & { readonly service: string }

export function readOutage({ service, pool, isOfPage }: OlderOutage, last: number): Occurrence {
  return { kind: 'outage', subject: service, pool, isOfPage, first: last, last }
}
