/** Combines the changes to settings: over time for one host, and across hosts. */

import { groupAlike } from '@lvs/host/data'
import { uniq } from 'es-toolkit/array'
import type { SectionDifference, SettingChange } from '#wire/settings/pack.ts'

export function identifySetting({ section, within, name }: SectionDifference): string {
  return [section, ...within, name].join('\n')
}

/**
 * Returns the net changes of one host. Two changes of a value become one, and a change that was undone disappears.
 * `before` is undefined for an added setting, and `after` for a removed one.
 */
export function sumChanges(oldestFirst: readonly SettingChange[]): SettingChange[] {
  const remaining = new Set<SettingChange>()
  /** The remaining changes, by the value that each has set or removed. */
  const open = new Map<string, SettingChange[]>()
  for (const change of oldestFirst) {
    const find = (value: string | undefined, absent: string | undefined): SettingChange[] =>
      open.getOrInsert(`${identifySetting(change)}\n${value === undefined ? `-${absent}` : `+${value}`}`, [])
    const candidates: SettingChange[] = find(change.before, change.after)
    // Only join with a change of an earlier snapshot: within one, two settings with the same name may exchange their values.
    const earlier = Number(candidates.at(-1)?.until) < change.until ? candidates.pop() : undefined
    const sum: SettingChange =
      earlier === undefined ? change : { ...change, before: earlier.before, from: earlier.from }
    if (earlier !== undefined) remaining.delete(earlier)
    if (sum.before === sum.after) continue
    remaining.add(sum)
    find(sum.after, sum.before).push(sum)
  }
  return [...remaining]
}

/** A difference, with the hosts that have it in the same way. */
export type OnHosts<Own extends SectionDifference> = Own & { readonly hosts: readonly string[] }

/** Merges the same difference of several hosts. The times of the result cover those of all hosts. */
export function joinHosts<Own extends SectionDifference & Partial<SettingChange>>(
  all: readonly OnHosts<Own>[],
): OnHosts<Own>[] {
  return groupAlike(all, each => `${identifySetting(each)}\n${each.before}\n${each.after}`).map(same => {
    const list = (key: 'from' | 'until' | 'loaded'): number[] =>
      same.flatMap(each => each[key] ?? []).sort((one, other) => one - other)
    const times = { from: list('from')[0], until: list('until').at(-1), loaded: list('loaded')[0] }
    return { ...same[0], ...times, hosts: uniq(same.flatMap(({ hosts }) => hosts)) }
  })
}
