import { fix } from '../../core/action.ts'
import type { DirectorSource } from './directors.ts'
import { Refusal, refuseUnknown } from './refusal.ts'

/**
 * Refuses a preference that no director tracks.
 * @param setting where the user has written it
 */
export function refuseUnknownPreferences(
  directors: readonly DirectorSource[],
  preferences: readonly string[],
  setting = 'preferences',
): void {
  const [first] = preferences
  const candidates = directors.flatMap(({ model }) => model.instances.map(({ candidate }) => candidate))
  // A silent director may track it, and an agent before 0.9.0 does not describe its trackers.
  const isKnown = directors.every(each => each.description ?? each.copy) && !candidates.includes(undefined)
  if (first === undefined || !isKnown) return
  const names = candidates.flatMap(
    each => (each?.conduct?.watches ?? each?.trackers)?.map(({ name }) => name) ?? [],
  )
  if (names.length === 0)
    throw new Refusal(`${setting}: no director tracks ${first}`, [fix('Remove this preference')])
  refuseUnknown(setting, preferences, names)
}
