import { packChanges, type SettingChange, Unpacker } from '../../../lib/cluster/wire/settings/pack.ts'
import type { Snapshot } from '../../../lib/cluster/wire/snapshot.ts'

/** Replaces the changes that each host has had. */
export function editJournals(
  snapshot: Snapshot,
  edit: (changes: readonly SettingChange[]) => SettingChange[],
): Snapshot {
  const hosts = (snapshot.past?.hosts ?? []).map(host => ({
    ...host,
    journal: packChanges(edit((host.journal && new Unpacker().readChanges(host.journal)) || [])),
  }))
  return { ...snapshot, past: { hosts } }
}
