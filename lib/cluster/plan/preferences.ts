import { fix } from '../../core/action.ts'
import type { DirectorSource } from './directors.ts'
import { Refusal, refuseUnknown } from './refusal.ts'

/**
 * Refuses a preference that no director tracks.
 * @param setting where the user has written it
 */
export function refuseUnknownPreferences(
  directors: readonly Pick<DirectorSource, 'model'>[],
  preferences: readonly string[],
  setting = 'preferences',
): void {
  const [first] = preferences
  const candidates = directors.flatMap(({ model }) => model.instances.map(({ candidate }) => candidate))
  // An agent before 0.9.0 does not describe its trackers.
  if (first === undefined || candidates.includes(undefined)) return
  const names = candidates.flatMap(each => each?.trackers.map(({ name }) => name) ?? [])
  if (names.length === 0)
    throw new Refusal(`${setting}: no director tracks ${first}`, [fix(`Remove ${first} from ${setting}`)])
  refuseUnknown(setting, preferences, names)
}
