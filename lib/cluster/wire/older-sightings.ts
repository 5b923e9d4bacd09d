/** 0.12.0 kept spells, onsets and outages apart, in its store and in its snapshots. */
import { uniqueBy } from '@lvs/checks/core'
import type { SettingsPast } from './settings/schema.ts'
import { identifySighting, measureSince } from './sighting-times.ts'
import type { Sighting } from './sightings.ts'
import type { Snapshot } from './snapshot.ts'

/** The spells and the onsets of such a snapshot already include its own run. */
export function readOlderSightings({ spells = [], past, outages = [], ended }: Snapshot): Sighting[] {
  return [
    ...spells,
    ...readOnsets(past?.onsets ?? [], ended),
    ...outages.map(each => readOutage(each, ended - each.seconds * 1000)),
  ]
}

const episodeKinds: readonly Sighting['kind'][] = ['lost server', 'absence', 'downtime', 'fault']
const maxOutageAgeMs: number = 600_000

/**
 * Adds `spells`, `outages` and `past.onsets` to a snapshot, because 0.12.0 has released them in the JSON of `status`.
 * @param current the sightings that include the run of this snapshot
 */
export function addOlderKeys(snapshot: Snapshot, current: readonly Sighting[]): Snapshot {
  const { sightings, past, ended, hasNoStore } = snapshot
  if (sightings === undefined || hasNoStore) return snapshot
  const episodes = current.filter(({ kind }) => episodeKinds.includes(kind))
  const earlier = sightings.list.filter(each => each.kind === 'outage' && ended - each.last < maxOutageAgeMs)
  const latest = uniqueBy(
    earlier.sort((one, other) => one.last - other.last),
    identifySighting,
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
    spells: episodes.length > 0 ? episodes : undefined,
    outages: outages.length > 0 ? outages : undefined,
    past: past && { ...past, onsets },
  }
}

export function readOnsets(onsets: SettingsPast['onsets'], last: number): Sighting[] {
  return onsets.map(({ problem, before }) => ({
    kind: 'problem',
    subject: problem,
    before: before?.time,
    active: before?.active,
    first: last,
    last,
  }))
}

type OlderOutage = Pick<Sighting, 'pool' | 'isOfPage'> & { readonly service: string }

export function readOutage({ service, pool, isOfPage }: OlderOutage, last: number): Sighting {
  return { kind: 'outage', subject: service, pool, isOfPage, first: last, last }
}
