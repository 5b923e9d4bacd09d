import { fix } from '../../core/action.ts'
import { advise } from '../../core/nearest.ts'
import { quote } from '../../core/text.ts'
import type { DirectorSource } from './directors.ts'
import { Refusal } from './refusal.ts'

/**
 * Refuses a preference that no director tracks.
 * @param setting where the user has written it
 */
export function refuseUnknownPreferences(
  directors: readonly DirectorSource[],
  preferences: readonly string[],
  setting = 'preferences',
): void {
  const candidates = directors.flatMap(({ model }) => model.instances.map(({ candidate }) => candidate))
  // A silent director may track it, and an agent before 0.9.0 does not describe its trackers.
  if (directors.some(each => !each.description && !each.copy) || candidates.includes(undefined)) return
  const trackers = candidates.flatMap(each => each?.conduct?.watches ?? each?.trackers ?? [])
  const unknown = preferences.find(each => !trackers.some(({ name }) => name === each))
  if (unknown === undefined) return
  const weighted = [...new Set(trackers.flatMap(({ name, weight }) => (weight === 0 ? [] : name)))]
  const advice = weighted.length === 0 ? '' : `, ${advise(unknown, weighted)}`
  throw new Refusal(`${setting}: no director tracks ${quote(unknown)}${advice}`, [
    fix('Use the name that the tracker has in keepalived.conf, or remove this preference'),
  ])
}

/** Refuses a leader script that no director tracks. */
export function refuseUnknownScripts(
  directors: readonly DirectorSource[],
  scripts: readonly string[],
  setting: string,
): void {
  if (scripts.length === 0 || directors.some(each => !each.description && !each.copy)) return
  const blocks = directors.flatMap(({ model }) => [...model.instances, ...model.syncGroups])
  const tracked = [...new Set(blocks.flatMap(({ trackScripts }) => trackScripts.map(({ value }) => value)))]
  const unknown = scripts.find(each => !tracked.includes(each))
  if (unknown === undefined) return
  const advice = tracked.length === 0 ? '' : `, ${advise(unknown, tracked)}`
  throw new Refusal(`${setting}: no director tracks the script ${quote(unknown)}${advice}`, [
    fix('Use the name of its vrrp_script in keepalived.conf'),
  ])
}
