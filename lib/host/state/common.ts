/**
 * Saves and loads texts that are the same for every user, such as the descriptions of directors.
 * They are in the state directory, but the group of the monitoring system may read them.
 */

import { lutimesSync } from 'node:fs'
import { uniq } from 'es-toolkit/array'
import { attempt } from '#probes/attempt.ts'
import { type Outcome, success } from '#probes/outcome.ts'
import {
  type FoundStateFile,
  findCommonLocation,
  findFiles,
  findOwnId,
  listOwnLocations,
  listStateLocations,
  readText,
  reportMissing,
  type StateLocation,
  type StoredText,
  withStateLocation,
} from './state-directory.ts'
import { findReadingGroup, listMonitoringIds } from './users.ts'
import { restrictPublicFiles, writeStored } from './write.ts'

/** Saves a shared text, and returns the path of its file. */
export function writeCommon(name: string, text: string): Outcome<string> {
  const places: StateLocation[] = listOwnLocations('common')
  // Only the group of the monitoring system may read the file. If its permissions differ, older files may be public too.
  const group: number | undefined = findReadingGroup()
  const [found] = findFiles(places.slice(0, 1), name)
  const { mode = 0, gid } = found?.about ?? {}
  const hasRightPermissions: boolean =
    group === undefined ? (mode & 0o777) === 0o600 : (mode & 0o777) === 0o640 && gid === group
  if (!hasRightPermissions)
    restrictPublicFiles([findCommonLocation(findOwnId()), ...listStateLocations()], group)
  const renewed = found && hasRightPermissions ? renew(name, text, found) : undefined
  return renewed ?? writeStored(name, text, { group, isDurable: true }, places)
}

/**
 * Only updates the time of a file whose text is unchanged.
 * So most runs do not wait for the disk, and a power loss finds nothing to destroy.
 */
function renew(name: string, text: string, found: FoundStateFile): Outcome<string> | undefined {
  const stored: Outcome<StoredText> = readText(found.place, name, Buffer.byteLength(text))
  if (!stored.ok || stored.value.text !== text) return undefined
  return attempt(() => {
    withStateLocation(found.place, path => lutimesSync(`${path}/${name}`, new Date(), new Date()))
    return success(`${found.place.folder}/${name}`)
  })
}

/**
 * Loads the newest text with this name. root and the members of the monitoring system's group also get the texts that the
 * monitoring system has saved.
 */
export function readCommon(name: string, limit: number): Outcome<StoredText> {
  const own: number = findOwnId()
  const monitoring: number[] = listMonitoringIds()
  const foreign: number[] = monitoring.includes(own) ? [] : monitoring
  const places: StateLocation[] = [
    ...listStateLocations(),
    ...uniq([own, 0, ...foreign]).map(findCommonLocation),
    ...foreign.flatMap(id => listStateLocations(id)),
  ]
  for (const { place } of findFiles(places, name)) {
    const read: Outcome<StoredText> = readText(place, name, limit)
    if (read.ok) return success({ ...read.value, isForeign: foreign.includes(place.owner) })
    // Most users may not read the files of others.
    if (place.owner === own && read.kind !== 'missing') return read
  }
  return reportMissing(name)
}
