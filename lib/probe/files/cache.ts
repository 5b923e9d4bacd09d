/** Texts that are true for every user, such as descriptions. They are in the store, but the group of the monitoring system may read them. */
import { lutimesSync } from 'node:fs'
import { type Outcome, success } from '../outcome.ts'
import {
  attempt,
  enter,
  type Found,
  findCommonFolder,
  findFiles,
  findOwnId,
  listPlaces,
  type Place,
  readText,
  reportMissing,
} from './store.ts'
import { findReadingGroup, listMonitoringIds } from './store-users.ts'
import { closeOlderFiles, writeStored } from './store-write.ts'

/** A text of an earlier run. */
export interface Remembered {
  readonly text: string
  /** Milliseconds since the epoch. */
  readonly time: number
  /** The user of a monitoring system has written it, and this process has another one. */
  readonly isForeign?: boolean
}

const sizeLimit = 1_000_000

/** Keeps a text for later runs. Returns its path. root writes to the common folder, where all users look. */
export function remember(name: string, text: string): Outcome<string> {
  const places: Place[] = [...(findOwnId() === 0 ? [commonPlace(0)] : []), ...listPlaces()]
  const group: number | undefined = findReadingGroup()
  const [found] = findFiles(places.slice(0, 1), name)
  const { mode = 0, gid } = found?.about ?? {}
  const hasReaders: boolean =
    group === undefined ? (mode & 0o777) === 0o600 : (mode & 0o777) === 0o640 && gid === group
  if (!hasReaders) closeOlderFiles([commonPlace(findOwnId()), ...listPlaces()], group)
  const renewed = found && hasReaders ? renew(name, text, found) : undefined
  return renewed ?? writeStored(name, text, { group, isDurable: true }, places)
}

/** An unchanged text only gets a new time. So most runs do not wait for the disk, and a power loss finds nothing to destroy. */
function renew(name: string, text: string, found: Found): Outcome<string> | undefined {
  const stored: Outcome<string> = readText(found.place, name, sizeLimit)
  if (!stored.ok || stored.value !== text) return undefined
  return attempt(() => {
    enter(found.place, path => lutimesSync(`${path}/${name}`, new Date(), new Date()))
    return success(`${found.place.folder}/${name}`)
  })
}

/** The newest text with this name. root and the members of its group also learn what the monitoring system knew a minute ago. */
export function recall(name: string): Outcome<Remembered> {
  const own: number = findOwnId()
  const monitoring: number[] = listMonitoringIds()
  const foreign: number[] = monitoring.includes(own) ? [] : monitoring
  // 0.10.0 has stored the texts of all users in the common folder.
  const places: Place[] = [
    ...listPlaces(),
    ...[...new Set([own, 0, ...foreign])].map(commonPlace),
    ...foreign.flatMap(id => listPlaces(id)),
  ]
  for (const { place, about } of findFiles(places, name)) {
    const read: Outcome<string> = readText(place, name, sizeLimit)
    if (read.ok)
      return success({ text: read.value, time: about.mtimeMs, isForeign: foreign.includes(place.owner) })
  }
  return reportMissing(name)
}

function commonPlace(owner: number): Place {
  return { folder: findCommonFolder(), owner, isCommon: true }
}
