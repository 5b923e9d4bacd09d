import type { Boot } from '#probe/boot/boot.ts'
import type { Effect, Obstacle } from '#probe/boot/effect.ts'
import type { Topic } from '#probe/boot/files.ts'
import type { Fate, Need } from '#wire/boot.ts'

/** A fate, and the kinds of files that could change it if they were readable. */
export type Found = Fate & { readonly topics?: readonly Topic[] }
export type FoundNeed = Need & Found

const indexes = new WeakMap<readonly Effect[], Map<string, Effect[]>>()

/** The effects of this kind with one of these names, and the texts that only mention the first name. In the order of the boot. */
export function select(
  { effects }: Pick<Boot, 'effects'>,
  kind: Effect['kind'],
  ...names: readonly string[]
): Effect[] {
  const index = indexes.getOrInsertComputed(effects, () =>
    Map.groupBy(effects, each => (each.kind === 'mention' ? ` ${each.name}` : each.kind)),
  )
  const own: Effect[] = (index.get(kind) ?? []).filter(
    ({ name }) => names.length === 0 || names.includes(name),
  )
  return [...own, ...(index.get(` ${names[0]}`) ?? [])]
}

/**
 * Something is restored if a task of the boot certainly leaves it behind, and no other task may remove it.
 * It is lost if only an obstacle prevents that, and nothing else even mentions it.
 */
export function weighEffects(effects: readonly Effect[], topics: readonly Topic[]): Found {
  const { running = [], blocked = [] } = Object.groupBy(effects, each =>
    each.obstacle ? 'blocked' : 'running',
  )
  const last = new Map(running.flatMap(each => (each.isSure || each.isUndone ? [[each.task, each]] : [])))
  const { giving: [giving] = [], taking: [taking] = [] } = Object.groupBy(last.values(), each =>
    each.isUndone ? 'taking' : 'giving',
  )
  if (giving !== undefined && taking === undefined) return { effect: 'restored', place: giving.place }
  const prevented: Effect[] = blocked.filter(({ isUndone }) => !isUndone)
  // A unit that has failed may have done a part of its work.
  const doubt =
    running.find(({ isUndone }) => !isUndone) ?? prevented.find(each => each.obstacle?.reason === 'failed')
  const best =
    prevented.find(each => each.isSure && isCertain(each.obstacle)) ?? prevented.find(each => each.isSure)
  if (best !== undefined && doubt === undefined) return conclude(best.place, best.obstacle, topics)
  const { place, obstacle } = best ?? doubt ?? prevented[0] ?? {}
  if (place === undefined) return notFound(topics)
  const own: Obstacle = taking
    ? { reason: 'undone', name: taking.place }
    : { reason: 'unknown form', name: place }
  return { effect: 'not found', place, obstacle: obstacle ?? own, topics }
}

export function conclude(
  place: string | undefined,
  obstacle: Obstacle | undefined,
  topics: readonly Topic[],
): Found {
  if (obstacle === undefined) return { effect: 'restored', place }
  // The crontab of root is a usual way to start a script, and only root can read it.
  const hiding: readonly Topic[] = obstacle.reason === 'init script disabled' ? [...topics, 'cron'] : topics
  return { effect: isCertain(obstacle) ? 'lost' : 'not found', place, obstacle, topics: hiding }
}

/** This place may restore something, but the agent does not understand it. */
export function doubtPlace(place: string, topics: readonly Topic[]): Found {
  return conclude(place, { reason: 'unknown form', name: place }, topics)
}

const uncertain: readonly Obstacle['reason'][] = [
  'not called',
  'not read',
  'unknown restart policy',
  'unknown form',
  'failed',
  'skipped',
]

/** With CR LF in only some lines, the other lines of a script may still work. */
function isCertain(obstacle: Obstacle | undefined): boolean {
  if (obstacle === undefined || obstacle.isUnused) return false
  return obstacle.reason === 'line ends' ? obstacle.line === 1 : !uncertain.includes(obstacle.reason)
}

/** Nothing was found, but an unread file of these topics may have it. */
export function notFound(topics: readonly Topic[]): Found {
  return { effect: 'not found', topics }
}
