/**
 * Detects that a program has stopped or runs again.
 * A stopped program sends no section, so comparing sections does not show that.
 */

import { hasNamed } from '@lvs/host/data'
import type { SectionDifference, SettingChange } from '#wire/settings/pack.ts'
import type { SettingsSection } from '#wire/settings/schema.ts'

const prefix: string = 'process of '

/**
 * Returns the programs that have stopped since the last snapshot, and those that have come back. `old` are the saved sections,
 * each with the time at which it was last `seen`. `others` are the other differences of this snapshot.
 */
export function listStops(
  old: readonly SettingsSection[],
  present: readonly SettingsSection[],
  others: readonly SectionDifference[],
  readJournal: () => readonly SettingChange[],
): SectionDifference[] {
  const lastSnapshot: number = Math.max(...old.map(({ seen = 0 }) => seen))
  // A stop only counts if a listener is gone too, because a user with fewer rights may just not see the process.
  const hasLostPort: boolean = others.some(({ kind, after }) => kind === 'listener' && after === undefined)
  return old.flatMap(({ name: section, seen }): SectionDifference | [] => {
    const isRunning: boolean = hasNamed(present, section)
    // Skip a program whose state is the same as in the last snapshot.
    if (!section.startsWith(prefix) || isRunning === (seen === lastSnapshot)) return []
    const setting = {
      section,
      kind: 'program',
      within: [section.slice(prefix.length)],
      name: 'state',
    } as const
    if (!isRunning) return hasLostPort ? { ...setting, before: 'running', after: 'stopped' } : []
    const last = readJournal().findLast(each => each.section === section && each.name === 'state')
    return last?.after === 'stopped' ? { ...setting, before: 'stopped', after: 'running' } : []
  })
}
