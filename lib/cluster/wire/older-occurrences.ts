/**
 * Converts the occurrences from the format of 0.12.0, which had the separate keys `spells`, `onsets` and `outages` in its
 * state directory and in its snapshots.
 */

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

export function readOnsets(onsets: NonNullable<SettingsHistory['onsets']>, last: number): Occurrence[] {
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
