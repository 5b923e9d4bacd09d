/** Writes and removes files in the state directory, atomically and with safe permissions. */

import {
  chmodSync,
  closeSync,
  constants,
  existsSync,
  fchmodSync,
  fchownSync,
  fstatSync,
  fsyncSync,
  lstatSync,
  mkdirSync,
  openSync,
  readdirSync,
  renameSync,
  statSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs'
import { codeOf, quote, quoteWord } from '@lvs/plugin/text'
import { fix, type Hint, inspect } from '#findings/action.ts'
import { attempt } from '#probes/attempt.ts'
import { type Failure, failure, type Outcome, success } from '#probes/outcome.ts'
import { explainSystemError } from '#probes/system-error.ts'
import { wasPublic } from './migrate/state-directory.ts'
import {
  findCommonDirectory,
  findFiles,
  findOwnId,
  isValidName,
  listStateLocations,
  outsideDirectory,
  type StateLocation,
  systemDirectory,
  withStateLocation,
} from './state-directory.ts'
import { listMonitoringIds } from './users.ts'

export interface StateWriteOptions {
  /** A group that may read the file too. */
  readonly group?: number | undefined
  /** True if the file must survive a power loss. That is slow on a busy disk. */
  readonly isDurable?: boolean
}

interface StateWriteError {
  readonly place: StateLocation
  readonly error: unknown
}

/**
 * The mode of a state directory.
 * It lets a group reach a file that it may read, but only the owner can list the directory.
 */
const directoryMode = 0o711
/** Milliseconds after which a temporary file is abandoned: no run writes one for that long. */
const draftLife = 600_000

/** Writes a file to the first directory that works, and returns its path. */
export function writeStored(
  name: string,
  text: string,
  options: StateWriteOptions = {},
  places: readonly StateLocation[] = listStateLocations(),
): Outcome<string> {
  if (!isValidName(name)) return failure('malformed', `${quote(name)} is not a valid name of a file`)
  if (findCommonDirectory() === '/dev/null')
    return failure('missing', 'LVS_CHECKS_CACHE disables the state directory')
  attempt(prepareCommonDirectory)
  const refusals: StateWriteError[] = []
  for (const place of places) {
    try {
      if (!place.isCommon) makeDirectory(place)
      withStateLocation(place, path => {
        attempt(() => removeDrafts(path))
        replaceFile(path, name, text, options)
      })
    } catch (error) {
      refusals.push({ place, error })
      continue
    }
    // An older copy would come back if this one gets lost.
    removeStored(
      name,
      places.filter(location => location !== place && !location.isCommon),
    )
    return success(`${place.folder}/${name}`)
  }
  return explainRefusals(refusals.filter(({ place }) => !place.isCommon))
}

/** Writes a file directly into /var/tmp, also if the state directory is switched off. */
export function writeOutside(name: string, text: string): Outcome<string> {
  const path: string = `${outsideDirectory}/${name}`
  try {
    replaceFile(outsideDirectory, name, text, {})
    return success(path)
  } catch (error) {
    return failure('denied', `cannot write to ${explainSystemError(path, error).text}`)
  }
}

export function removeStored(name: string, places: readonly StateLocation[]): Failure | undefined {
  if (!isValidName(name)) return undefined
  let refusal: Failure | undefined
  for (const place of places) {
    try {
      withStateLocation(place, path => unlinkSync(`${path}/${name}`))
    } catch (error) {
      if (findFiles([place], name).length > 0) refusal ??= explainRefusals([{ place, error }])
    }
  }
  return refusal
}

/**
 * Creates the common directory. root also creates the directories of the monitoring systems in it, so that nobody else needs
 * the right to write there.
 */
function prepareCommonDirectory(): void {
  const directory: string = findCommonDirectory()
  if (mkdirSync(directory, { recursive: true, mode: 0o755 }) !== undefined) chmodSync(directory, 0o755)
  if (directory !== systemDirectory || findOwnId() !== 0) return
  // If a group may write here, the sticky bit keeps its members from removing the files of others.
  const { mode } = statSync(directory)
  if ((mode & 0o022) !== 0 && (mode & 0o1000) === 0) chmodSync(directory, (mode & 0o7777) | 0o1000)
  for (const [place] of listMonitoringIds().map(id => listStateLocations(id)))
    if (place) attempt(() => makeDirectory(place))
}

function makeDirectory({ folder, owner }: StateLocation): void {
  try {
    mkdirSync(folder, 0o700)
  } catch (error) {
    if (codeOf(error) === 'EEXIST') return
    throw error
  }
  const descriptor: number = openSync(
    folder,
    constants.O_RDONLY | constants.O_DIRECTORY | constants.O_NOFOLLOW,
  )
  try {
    if (fstatSync(descriptor).uid !== findOwnId()) return
    if (!folder.startsWith('/var/tmp/lvs-checks-')) fchmodSync(descriptor, directoryMode)
    if (owner !== findOwnId()) fchownSync(descriptor, owner, -1)
  } finally {
    closeSync(descriptor)
  }
}

function replaceFile(
  directory: string,
  name: string,
  text: string,
  { group, isDurable }: StateWriteOptions,
): void {
  const draft = `${directory}/.draft-${Math.random().toString(36).slice(2)}`
  const descriptor: number = openSync(draft, 'wx', 0o600)
  try {
    try {
      setReaders(descriptor, group)
      writeFileSync(descriptor, text)
      if (isDurable) fsyncSync(descriptor)
    } finally {
      closeSync(descriptor)
    }
    renameSync(draft, `${directory}/${name}`)
  } catch (error) {
    attempt(() => unlinkSync(draft))
    throw error
  }
}

function setReaders(descriptor: number, group: number | undefined): void {
  fchmodSync(descriptor, 0o600)
  if (group === undefined) return
  attempt(() => {
    fchownSync(descriptor, -1, group)
    fchmodSync(descriptor, 0o640)
  })
}

/** Limits this user's world-readable files to `group`. In a shared directory, it only touches the names of this program. */
export function restrictPublicFiles(places: readonly StateLocation[], group: number | undefined): void {
  const close = (file: string): void => {
    const descriptor: number = openSync(
      file,
      constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK,
    )
    try {
      const about = fstatSync(descriptor)
      if (about.isFile() && about.uid === findOwnId() && about.nlink === 1 && (about.mode & 0o026) === 0o004)
        setReaders(descriptor, group)
    } finally {
      closeSync(descriptor)
    }
  }
  for (const place of places)
    attempt(() =>
      withStateLocation(place, path => {
        for (const name of readdirSync(path))
          if (!place.isCommon || wasPublic(name)) attempt(() => close(`${path}/${name}`))
      }),
    )
}

/** Removes abandoned temporary files, which a killed run or a power loss leaves behind. */
function removeDrafts(directory: string): void {
  for (const name of readdirSync(directory).filter(each => each.startsWith('.draft-')))
    attempt(() => {
      if (Math.abs(Date.now() - lstatSync(`${directory}/${name}`).mtimeMs) > draftLife)
        unlinkSync(`${directory}/${name}`)
    })
}

/** Returns a failure with the reason for each directory, and a fix for the first one. */
function explainRefusals(refusals: readonly StateWriteError[]): Failure {
  const reasons: string[] = refusals.map(({ place: { folder }, error }) =>
    codeOf(error) === 'ETAKEN'
      ? `${folder}: another user controls it`
      : explainSystemError(folder, error).text.replace(/no such file$/, 'no such directory'),
  )
  const [best] = refusals
  return failure('denied', `cannot write to ${reasons.join('; ')}`, best && advise(best))
}

function advise({ place: { folder, owner }, error }: StateWriteError): Hint {
  const [own, common] = [quoteWord(folder), quoteWord(findCommonDirectory())]
  const code: string = codeOf(error)
  if (['ENOSPC', 'EDQUOT', 'EFBIG'].includes(code))
    return [fix('Free some space on this file system', `df -h ${common}; df -i ${common}`)]
  if (code === 'EROFS' || code === 'EIO')
    return [
      inspect('Check the file system', `findmnt -T ${common}`),
      fix(`If a unit of systemd runs the check, add ReadWritePaths=${common} to it`),
    ]
  if (code === 'ENOTDIR' && process.env.LVS_CHECKS_CACHE) return [fix('Set LVS_CHECKS_CACHE to a directory')]
  const steps: string[] = [
    ...(existsSync(findCommonDirectory()) && !existsSync(`${findCommonDirectory()}/.`)
      ? [`chmod a+x ${common}`]
      : []),
    ...(code === 'ETAKEN' ? [`rm -rf ${own}`] : []),
    `install -d -m 711 -o ${owner} ${own}`,
  ]
  return [fix('Run as root', steps.join(' && '))]
}
