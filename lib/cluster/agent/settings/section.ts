/** Builds the sections of settings that an agent sends. A section is one source, such as keepalived.conf or the routes. */

import { version } from '@lvs/checks/runtime'
import { checksum, type Setting, type SettingKind } from '@lvs/host/data'
import type { Failure } from '@lvs/host/probes'
import { openStored, type StoredFile } from '@lvs/host/state'
import { formatCount, formatSize, shorten } from '@lvs/plugin/text'
import { clusterLimits } from '#wire/limits.ts'
import { packSettings } from '#wire/settings/pack.ts'
import type { SettingsSection } from '#wire/settings/schema.ts'
import { clusterFiles } from '#wire/stored-files.ts'
import type { Context } from '../run-check.ts'

export interface SettingsContext extends Context {
  /** The name of this host. */
  readonly host: string
}

/**
 * Builds a section with the packed settings in `used`. After a failure, or with too many settings, `gap` has the reason instead.
 */
export function makeSection(
  name: string,
  kind: SettingKind,
  settings: readonly Setting[] | Failure,
): SettingsSection {
  if ('ok' in settings) return { name, kind, gap: shorten(settings.text, 300) }
  const used: string | undefined = packSettings(settings)
  const limit: string = `${formatCount(clusterLimits.settings)} settings or ${formatSize(clusterLimits.unpackedSettings)}`
  return used === undefined ? { name, kind, gap: `they exceed the limit of ${limit}` } : { name, kind, used }
}

export interface LoadedSettingsSource extends Pick<SettingsSection, 'reload'> {
  /** When the program has last read the source of a section, in milliseconds since the epoch. */
  readonly time: number
  /** Whether that source has changed since. `unknown`: only its content shows that. */
  readonly isEdited: boolean | 'unknown'
}

/**
 * Splits a section into the settings that the program has loaded (`used`) and those that wait on the disk (`pending`).
 * A program does not show what it has loaded, so the agent saves the section in the first run after each reload.
 */
export async function addLoaded(
  present: SettingsSection,
  load: LoadedSettingsSource,
  context: SettingsContext,
): Promise<SettingsSection> {
  const { used, ...rest } = present
  if (used === undefined) return present
  const file: StoredFile<string> = openOwnSettings(present.name, context)
  const [seen, text] = (await file.load())?.split(' ') ?? []
  const known: string | undefined = Number(seen) >= load.time ? text : undefined
  const loaded: number = Math.max(0, Math.round(load.time))
  if (known === used) return { ...present, loaded }
  if (load.isEdited === true || (load.isEdited === 'unknown' && known !== undefined)) {
    const gap =
      known === undefined ? 'it has changed on the disk, and no check run has seen the loaded one' : undefined
    return { ...rest, used: known, gap, pending: used, loaded, reload: load.reload }
  }
  // The saved time is the start of this run, because a reload since then may have loaded something else.
  await file.save(`${context.deadline.today() - context.deadline.elapsed()} ${used}`)
  return { ...present, loaded }
}

/**
 * Opens the saved settings of one subject. The key includes the host and the version: containers may share a state
 * directory, and another version may describe the same files differently.
 */
export function openOwnSettings(subject: string, { host, probes }: SettingsContext): StoredFile<string> {
  return openStored(clusterFiles.ownSettings, checksum(`${host} ${version} ${subject}`).toString(16), probes)
}
