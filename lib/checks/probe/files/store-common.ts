/** Texts that are true for every user, such as descriptions. They are in the store, but the group of the monitoring system may read them. */

import { lutimesSync } from 'node:fs'
import { unique } from '#core/lists.ts'
import { attempt } from '../attempt.ts'
import { type Outcome, success } from '../outcome.ts'
import {
  enter,
  type Found,
  findCommonPlace,
  findFiles,
  findOwnId,
  listOwnPlaces,
  listPlaces,
  type Place,
  readText,
  reportMissing,
  type StoredText,
} from './store.ts'
import { findReadingGroup, listMonitoringIds } from './store-users.ts'
import { closeOlderFiles, writeStored } from './store-write.ts'

/** Returns the path of the file. */
export function writeCommon(name: string, text: string): Outcome<string> {
  const places: Place[] = listOwnPlaces('common')
  const group: number | undefined = findReadingGroup()
  const [found] = findFiles(places.slice(0, 1), name)
  const { mode = 0, gid } = found?.about ?? {}
  const hasReaders: boolean =
    group === undefined ? (mode & 0o777) === 0o600 : (mode & 0o777) === 0o640 && gid === group
  if (!hasReaders) closeOlderFiles([findCommonPlace(findOwnId()), ...listPlaces()], group)
  const renewed = found && hasReaders ? renew(name, text, found) : undefined
  return renewed ?? writeStored(name, text, { group, isDurable: true }, places)
}

/** An unchanged text only gets a new time. So most runs do not wait for the disk, and a power loss finds nothing to destroy. */
function renew(name: string, text: string, found: Found): Outcome<string> | undefined {
  const stored: Outcome<StoredText> = readText(found.place, name, Buffer.byteLength(text))
  if (!stored.ok || stored.value.text !== text) return undefined
  return attempt(() => {
    enter(found.place, path => lutimesSync(`${path}/${name}`, new Date(), new Date()))
    return success(`${found.place.folder}/${name}`)
  })
}

/** The newest text with this name. root and the members of its group also learn what the monitoring system knew a minute ago. */
export function readCommon(name: string, limit: number): Outcome<StoredText> {
  const own: number = findOwnId()
  const monitoring: number[] = listMonitoringIds()
  const foreign: number[] = monitoring.includes(own) ? [] : monitoring
  // 0.10.0 has stored the texts of all users in the common folder.
  const places: Place[] = [
    ...listPlaces(),
    ...unique([own, 0, ...foreign]).map(findCommonPlace),
    ...foreign.flatMap(id => listPlaces(id)),
  ]
  for (const { place } of findFiles(places, name)) {
    const read: Outcome<StoredText> = readText(place, name, limit)
    if (read.ok) return success({ ...read.value, isForeign: foreign.includes(place.owner) })
    // Most users may not read the files of others.
    if (place.owner === own && read.kind !== 'missing') return read
  }
  return reportMissing(name)
}
