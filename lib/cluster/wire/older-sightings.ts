/** 0.12.0 kept spells, onsets and outages apart, in its store and in its snapshots. */
import type { Snapshot } from './look.ts'
import type { SettingsPast } from './settings/schema.ts'
import type { Sighting } from './sightings.ts'

/** The spells and the onsets of such a snapshot already include its own run. */
export function readOlderSightings({ spells = [], past, outages = [], ended }: Snapshot): Sighting[] {
  return [
    ...spells,
    ...readOnsets(past?.onsets ?? [], ended),
    ...outages.map(each => readOutage(each, ended - each.seconds * 1000)),
  ]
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
