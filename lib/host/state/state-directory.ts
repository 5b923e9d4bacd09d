/**
 * Reads the state directory, in which checks save data for later runs.
 * Each user has its own directories, so nobody can replace or plant the files of another.
 * Most services of a cluster only read one file here, so the code that writes is in write.ts.
 */

import {
  closeSync,
  constants,
  existsSync,
  fstatSync,
  lstatSync,
  openSync,
  readdirSync,
  readSync,
  type Stats,
} from 'node:fs'
import { codeOf, formatSize } from '@lvs/plugin/text'
import { attempt } from '#probes/attempt.ts'
import { type Failure, failure, type Outcome, success } from '#probes/outcome.ts'
import { explainSystemError } from '#probes/system-error.ts'

/** A file in the state directory, with its size. */
export interface ListedFile {
  readonly name: string
  readonly bytes: number
}

export interface StoredText {
  readonly text: string
  /** When it was saved, in milliseconds since the epoch. */
  readonly time: number
  /** True if the user of a monitoring system has written the file, and this process runs as another user. */
  readonly isForeign?: boolean
}

/**
 * The part of the state directory. `private` is the default. root and the monitoring system share `common`.
 * `outside` is /var/tmp.
 */
export type StateArea = 'private' | 'common' | 'outside'

/** Low-level access to the state directory. Only `openStored` calls it. A file name has no slash, and does not begin with a dot. */
export interface StateDirectory {
  /** Replaces the file in one step, and returns its path. */
  write(name: string, text: string, area?: StateArea): Promise<Outcome<string>>
  /** Reads a file. An empty one is `missing`: a power loss leaves such files. One of more than `limit` bytes is `malformed`. */
  read(name: string, limit: number, area?: StateArea): Promise<Outcome<StoredText>>
  /** Lists the private files, sorted by name. `onFailure` gets each directory that cannot be listed. */
  list(prefix: string, onFailure?: (problem: Failure) => void): Promise<readonly ListedFile[]>
  remove(name: string, area?: StateArea): Promise<Failure | undefined>
}

/** A directory with state files, and the user who must own those files. */
export interface StateLocation {
  readonly folder: string
  readonly owner: number
  /** True for a directory that several users share, such as /var/tmp. Its files are verified instead of the directory. */
  readonly isCommon?: boolean
}

export interface FoundStateFile {
  readonly place: StateLocation
  readonly about: Stats
}

export const systemDirectory = '/var/cache/lvs-checks'
export const outsideDirectory: string = '/var/tmp'
/** O_PATH, which Node does not name. It opens a directory without the right to list it. */
const onlyPath = 0o10000000

/** Returns the id of the user of this process. */
export function findOwnId(): number {
  return process.getuid?.() ?? 0
}

export function findCommonDirectory(): string {
  return process.env.LVS_CHECKS_CACHE || systemDirectory
}

/** Returns the state directories of a user, the preferred one first. */
export function listStateLocations(owner: number = findOwnId()): StateLocation[] {
  const spare: string[] = process.env.LVS_CHECKS_CACHE ? [] : [`/var/tmp/lvs-checks-${owner}`]
  return [`${findCommonDirectory()}/user-${owner}`, ...spare].map(directory => ({ folder: directory, owner }))
}

export function findCommonLocation(owner: number): StateLocation {
  return { folder: findCommonDirectory(), owner, isCommon: true }
}

/** Returns the directories to which this user writes. For `common`, root uses the common directory, which all users read. */
export function listOwnLocations(area: StateArea = 'private'): StateLocation[] {
  const owner: number = findOwnId()
  if (area === 'outside') return [{ folder: outsideDirectory, owner, isCommon: true }]
  return area === 'common' && owner === 0
    ? [findCommonLocation(0), ...listStateLocations()]
    : listStateLocations()
}

export function isValidName(name: string): boolean {
  return /^[^./\0][^/\0]*$/.test(name)
}

/**
 * Runs `work` in a state directory, after it has verified that only the owner can change it: every user can create a
 * directory in /var/tmp, with any name.
 * `work` gets a path that still leads to this directory if somebody replaces it meanwhile.
 * Throws an error of the system, or one with the code ETAKEN.
 */
export function withStateLocation<T>(
  { folder, owner, isCommon }: StateLocation,
  work: (path: string) => T,
): T {
  if (isCommon) return work(folder)
  const descriptor: number = openSync(folder, onlyPath | constants.O_NOFOLLOW)
  try {
    const about: Stats = fstatSync(descriptor)
    if (!about.isDirectory() || about.uid !== owner || (about.mode & 0o022) !== 0)
      throw Object.assign(new Error(folder), { code: 'ETAKEN' })
    const pinned = `/proc/self/fd/${descriptor}`
    return work(existsSync(pinned) ? pinned : folder)
  } finally {
    closeSync(descriptor)
  }
}

/**
 * True for a regular, non-empty file that only the expected owner can have written.
 * In a common directory, others can add a link to a file, or change one that was written with the umask 000.
 */
function isGenuine(about: Stats, { owner, isCommon }: StateLocation): boolean {
  const isExposed: boolean = isCommon === true && (about.nlink > 1 || (about.mode & 0o022) !== 0)
  return about.isFile() && about.uid === owner && about.size > 0 && !isExposed
}

/** Returns the files with this name, the newest first. A time in the future comes last: the clock has been set back since. */
export function findFiles(places: readonly StateLocation[], name: string): FoundStateFile[] {
  if (!isValidName(name)) return []
  const found: FoundStateFile[] = places.flatMap(place => {
    const about = attempt(() =>
      withStateLocation(place, path => lstatSync(`${path}/${name}`, { throwIfNoEntry: false })),
    )
    return about !== undefined && isGenuine(about, place) ? { place, about } : []
  })
  const soon: number = Date.now() + 1_000
  const rank = ({ about }: FoundStateFile): number => (about.mtimeMs > soon ? 0 : about.mtimeMs)
  return found.sort((one, other) => rank(other) - rank(one))
}

/** Reads a state file. It follows no link, and does not wait for a FIFO. */
export function readText(place: StateLocation, name: string, limit: number): Outcome<StoredText> {
  const read = (path: string): Outcome<StoredText> | undefined => {
    const flags: number =
      constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK | constants.O_NOCTTY
    const descriptor: number = openSync(`${path}/${name}`, flags)
    try {
      const about: Stats = fstatSync(descriptor)
      if (!isGenuine(about, place)) return undefined
      if (about.size > limit)
        return failure(
          'malformed',
          `${place.folder}/${name} is longer than the limit of ${formatSize(limit)}`,
        )
      const bytes: Buffer = Buffer.allocUnsafe(about.size)
      return readSync(descriptor, bytes) === about.size
        ? success({ text: bytes.toString(), time: about.mtimeMs })
        : undefined
    } finally {
      closeSync(descriptor)
    }
  }
  try {
    return withStateLocation(place, read) ?? reportMissing(name)
  } catch (error) {
    if (codeOf(error) === 'ENOENT') return reportMissing(name)
    return failure('denied', `cannot read ${explainSystemError(`${place.folder}/${name}`, error).text}`)
  }
}

export function reportMissing(name: string): Outcome<never> {
  return failure('missing', `no earlier run has stored ${name}`)
}

export function readStored(
  name: string,
  limit: number,
  places: readonly StateLocation[] = listStateLocations(),
): Outcome<StoredText> {
  const [newest] = findFiles(places, name)
  return newest === undefined ? reportMissing(name) : readText(newest.place, name, limit)
}

/** Maximum number of files to list. Real state directories are far smaller. */
const maxFiles = 100_000

export function listStored(
  prefix: string,
  places: readonly StateLocation[],
  onFailure?: (problem: Failure) => void,
): ListedFile[] {
  const sizes = new Map<string, number>()
  const add = (place: StateLocation, path: string): void => {
    const names: string[] = readdirSync(path).filter(name => name.startsWith(prefix) && isValidName(name))
    for (const name of names.slice(0, maxFiles)) {
      const about = lstatSync(`${path}/${name}`, { throwIfNoEntry: false })
      // Empty files are listed too, so that the caller can remove them.
      if (about?.isFile() && about.uid === place.owner)
        sizes.set(name, Math.max(about.size, sizes.get(name) ?? 0))
    }
  }
  // A directory that this user cannot enter gets no files, and a write reports that.
  for (const place of places.filter(place => attempt(() => withStateLocation(place, () => true)))) {
    try {
      withStateLocation(place, path => add(place, path))
    } catch (error) {
      onFailure?.(explainSystemError(`cannot list ${place.folder}`, error))
    }
  }
  return [...sizes]
    .map(([name, bytes]) => ({ name, bytes }))
    .sort((one, other) => (one.name < other.name ? -1 : 1))
}
