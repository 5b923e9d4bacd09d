import type { State } from '@lvs/plugin'

/** The state of each alarm, by its key. A key stands for a service, or for a fault of a host. */
export type AlarmLevels = ReadonlyMap<string, State>

/** The states from best to worst. A known problem after UNKNOWN notifies again, but UNKNOWN adds nothing to a known problem. */
const order: readonly State[] = ['OK', 'UNKNOWN', 'WARNING', 'CRITICAL']

/** Returns the rank of a state: a higher number is worse. A key without a level is OK. */
export function rankLevel(level: State = 'OK'): number {
  return order.indexOf(level)
}

export function findWorst(levels: Iterable<State | undefined>): State {
  return order[[...levels].reduce((max, level) => Math.max(max, rankLevel(level)), 0)] ?? 'OK'
}

export function toLevels(keys: readonly string[], level: State): AlarmLevels {
  return new Map(keys.map(key => [key, level]))
}

/** The worst level of each key. */
export function joinLevels(all: readonly (Iterable<readonly [string, State]> | undefined)[]): AlarmLevels {
  const joined = new Map<string, State>()
  for (const [key, level] of all.flatMap(iterable => [...(iterable ?? [])]))
    joined.set(key, findWorst([level, joined.get(key)]))
  return joined
}
