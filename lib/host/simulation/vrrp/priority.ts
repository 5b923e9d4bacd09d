/** Computes how trackers change the priority or the state of an instance, as in vrrp_track.c and track_file.c of keepalived. */

import type { DescribedInstance } from '#keepalived-conf/configuration.ts'
import type { Tracker } from '#keepalived-conf/election-settings.ts'
import { findTrackerValues, type TrackerValue } from './trackers.ts'

/** The priority of the VRRP address owner. No weight changes it. */
export const vrrpOwnerPriority = 255

/** True if the instance becomes MASTER at once when keepalived starts. */
export function startsAsMasterAtOnce({ state, priority }: DescribedInstance): boolean {
  return state.value === 'MASTER' && priority.value === vrrpOwnerPriority
}

/** A change of the priority, or the FAULT state. */
export type TrackerEffect = number | 'FAULT'

/**
 * Returns the effect of a tracker whose value is `reading`: 0 for success, or the content of a tracked file.
 * A negative weight counts after a failure, a positive one while all is well. keepalived ignores a tracker with `ignoredFor`.
 */
export function findEffect(
  { kind, weight, isReversed, ignoredFor }: Tracker,
  reading: TrackerValue,
): TrackerEffect {
  if (ignoredFor !== undefined) return 0
  const affects = (reading !== 0) !== (isReversed === true)
  if (weight === 0) return affects ? 'FAULT' : 0
  if (kind !== 'file') return weight < 0 === affects ? weight : 0
  return reading * weight <= -254 ? 'FAULT' : Math.min(253, reading * weight)
}

export function addEffects(priority: number, effects: readonly TrackerEffect[]): number {
  if (priority === vrrpOwnerPriority) return priority
  const total = effects.reduce<number>((sum, effect) => sum + (effect === 'FAULT' ? 0 : effect), priority)
  return Math.max(1, Math.min(vrrpOwnerPriority - 1, total))
}

/** The priority with all weights. A tracker without weight does not change it. */
export function findPriority<Tracked extends Tracker>(
  { priority, trackers }: { readonly priority: number; readonly trackers: readonly Tracked[] },
  isFailing: (tracker: Tracked) => boolean = () => false,
): number {
  const read = (tracker: Tracked): TrackerValue =>
    findTrackerValues([tracker])[isFailing(tracker) ? 'failed' : 'healthy']
  const effects = trackers.map(tracker => findEffect(tracker, read(tracker)))
  return addEffects(priority, effects)
}
