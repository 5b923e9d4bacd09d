/**
 * Decides whether a boot restores one item (an address, a module, a rule), from the effects of the units, scripts and files
 * that the boot runs. Only the effects of one `task` have a known order. `isSure`: the boot certainly reaches the effect,
 * or would without its `obstacle`. `isUndone`: it removes the item. `not found` means neither restored nor certainly lost.
 */

import type { Boot, BootEffect, Obstacle, Topic } from '@lvs/host/boot'
import type { BootOutcome, BootRequirement } from '#wire/boot.ts'

/** Whether a boot restores an item, and the kinds of files that could change this result if they were readable. */
export type BootSearchResult = BootOutcome & { readonly topics?: readonly Topic[] }
/** An item that the cluster needs from this host, and whether a boot restores it. */
export type BootNeedResult = BootRequirement & BootSearchResult

/** Caches the effects by kind. A mention (a word in a text that the agent cannot interpret) is under a space and its name. */
const indexes = new WeakMap<readonly BootEffect[], Map<string, BootEffect[]>>()

/** Returns the effects of this kind with one of these names, in boot order, and the texts that only mention the first name. */
export function selectBootEffects(
  { effects }: Pick<Boot, 'effects'>,
  kind: BootEffect['kind'],
  ...names: readonly string[]
): BootEffect[] {
  const index = indexes.getOrInsertComputed(effects, () =>
    Map.groupBy(effects, effect => (effect.kind === 'mention' ? ` ${effect.name}` : effect.kind)),
  )
  const own: BootEffect[] = (index.get(kind) ?? []).filter(
    ({ name }) => names.length === 0 || names.includes(name),
  )
  return [...own, ...(index.get(` ${names[0]}`) ?? [])]
}

/**
 * Decides from its effects whether a boot restores an item.
 * It is restored if a task of the boot certainly leaves it behind, and no other task may remove it.
 * It is lost if only an obstacle prevents that, and nothing else even mentions it.
 */
export function weighEffects(effects: readonly BootEffect[], topics: readonly Topic[]): BootSearchResult {
  const { running = [], blocked = [] } = Object.groupBy(effects, effect =>
    effect.obstacle ? 'blocked' : 'running',
  )
  // The last effect of each task decides. A removal counts even if it is not sure.
  const last = new Map(running.flatMap(each => (each.isSure || each.isUndone ? [[each.task, each]] : [])))
  const { giving: [giving] = [], taking: [taking] = [] } = Object.groupBy(last.values(), each =>
    each.isUndone ? 'taking' : 'giving',
  )
  if (giving !== undefined && taking === undefined) return { effect: 'restored', place: giving.place }
  const prevented: BootEffect[] = blocked.filter(({ isUndone }) => !isUndone)
  // Anything else that may add the item makes its loss uncertain. A unit that has failed may have done a part of its work.
  const doubt =
    running.find(({ isUndone }) => !isUndone) ??
    prevented.find(effect => effect.obstacle?.reason === 'failed')
  // The blocked effect that explains the loss best: one that the boot would reach, if possible with a certain obstacle.
  const best =
    prevented.find(effect => effect.isSure && isCertain(effect.obstacle)) ??
    prevented.find(effect => effect.isSure)
  if (best !== undefined && doubt === undefined)
    return concludeFromObstacle(best.place, best.obstacle, topics)
  const { place, obstacle } = best ?? doubt ?? prevented[0] ?? {}
  if (place === undefined) return notFound(topics)
  const fallback: Obstacle = taking
    ? { reason: 'undone', name: taking.place }
    : { reason: 'unknown form', name: place }
  return { effect: 'not found', place, obstacle: obstacle ?? fallback, topics }
}

/**
 * Returns the result for the place that should restore an item: restored without an obstacle, lost with a certain one, or
 * else not found.
 */
export function concludeFromObstacle(
  place: string | undefined,
  obstacle: Obstacle | undefined,
  topics: readonly Topic[],
): BootSearchResult {
  if (obstacle === undefined) return { effect: 'restored', place }
  // The crontab of root is a usual way to start a script, and only root can read it.
  const hiding: readonly Topic[] = obstacle.reason === 'init script disabled' ? [...topics, 'cron'] : topics
  return { effect: isCertain(obstacle) ? 'lost' : 'not found', place, obstacle, topics: hiding }
}

/** Returns the result for a place that may restore an item, but that the agent does not understand. */
export function concludeUnparsedPlace(place: string, topics: readonly Topic[]): BootSearchResult {
  return concludeFromObstacle(place, { reason: 'unknown form', name: place }, topics)
}

const uncertainReasons: readonly Obstacle['reason'][] = [
  'not called',
  'not read',
  'unknown restart policy',
  'unknown form',
  'failed',
  'skipped',
]

/**
 * True if the obstacle certainly prevents the effect. `isUnused`: nothing seems to run this script, so it may be an old copy.
 * CR LF (`line ends`) only counts in the first line, because otherwise the other lines of a script may still work.
 */
function isCertain(obstacle: Obstacle | undefined): boolean {
  if (obstacle === undefined || obstacle.isUnused) return false
  return obstacle.reason === 'line ends' ? obstacle.line === 1 : !uncertainReasons.includes(obstacle.reason)
}

/** Returns the result for an item that was not found. An unreadable file of these topics may still restore it. */
export function notFound(topics: readonly Topic[]): BootSearchResult {
  return { effect: 'not found', topics }
}
