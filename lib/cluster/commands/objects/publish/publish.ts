import {
  closeSync,
  existsSync,
  fchmodSync,
  fchownSync,
  fstatSync,
  fsyncSync,
  linkSync,
  mkdirSync,
  openSync,
  realpathSync,
  renameSync,
  rmdirSync,
  statSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs'
import { dirname, relative } from 'node:path'
import { fix } from '@lvs/checks/core'
import type { Deadline } from '@lvs/plugin'
import { codeOf, quoteWord, quoteWords } from '@lvs/plugin/text'
import { quotePath, refuseAfter, UserError } from '#site/options/refusal.ts'
import { inFolderOf } from './in-folder.ts'
import { lockFolder } from './lock.ts'
import type { Publication, PublishReport, PublishSettings, Verification } from './publication.ts'
import {
  type Change,
  compareOutputDirectory,
  type Destination,
  type DirectoryComparison,
  stampOf,
  statFile,
} from './survey.ts'
import { besideOf, removeScratch } from './temporary-files.ts'
import type { StagedPublication } from './verification.ts'

/** What publish() would do, without the verification. Nothing is written. */
export function previewPublication(publication: Publication, settings: PublishSettings = {}): PublishReport {
  try {
    const folder = findFolder(publication.folder)
    return reportOf(compareOutputDirectory(publication, settings, folder), folder)
  } catch (error) {
    return refuse(error, publication)
  }
}

/**
 * Writes the files of a publication. The monitoring system verifies the new files together with its whole configuration
 * first, and only then are they renamed into their places. So a reload never reads a broken configuration. If anything
 * is refused, or the deadline ends the run before the first rename, no file changes.
 */
export async function publish(
  publication: Publication,
  deadline: Deadline,
  settings: PublishSettings = {},
): Promise<PublishReport> {
  try {
    const folder = findFolder(publication.folder)
    const unlock = await lockFolder(folder, deadline)
    try {
      const found = compareOutputDirectory(publication, settings, folder)
      for (const path of found.leftovers) remove(path)
      if (found.refused.length > 0 || found.changes.length + found.removals.length === 0)
        return reportOf(found, folder)
      return await replace({ publication, settings, survey: found, folder, deadline })
    } finally {
      removeScratch(folder)
      unlock()
    }
  } catch (error) {
    return refuse(error, publication)
  }
}

async function replace(candidate: StagedPublication): Promise<PublishReport> {
  const { survey: found, settings, folder, deadline } = candidate
  const discard = stage(found.changes)
  try {
    const { remarks = [], ...verification } = await verify(candidate).catch(error =>
      blameCopies(error, found),
    )
    if (verification.kind === 'unverified' && settings.verify === true)
      throw new UserError(`the new files cannot be verified: ${verification.reason}`, [
        fix('Run this without --verify, then verify them yourself', `${verification.command}`),
      ])
    if (deadline.signal.aborted)
      throw new UserError('this run was stopped or took too long', [fix('Run this again')])
    commit(found.changes, found.removals)
    return reportOf({ ...found, remarks: [...found.remarks, ...remarks] }, folder, verification)
  } finally {
    discard()
  }
}

/**
 * Rethrows a refusal, with a hint if copies of the generated files exist.
 * The monitoring system may reject the new files because it still reads those of a run for another directory.
 */
function blameCopies(error: unknown, { copies }: DirectoryComparison): never {
  if (!(error instanceof UserError) || error.hint !== undefined || copies.length === 0) throw error
  const hint = [
    fix('An earlier run has made the same files in another place'),
    fix('Remove them', `rm ${quoteWords(copies)}`),
  ]
  throw new UserError(error.message, hint, error.details)
}

/**
 * Lets the monitoring system verify the new files, and loads only the module for that system.
 * Editable files are skipped: the user installs and verifies them.
 */
async function verify(candidate: StagedPublication): Promise<Verification> {
  if (candidate.publication.files.some(({ isEditable }) => isEditable)) return { kind: 'unasked' }
  switch (candidate.publication.format) {
    case 'nagios':
      return (await import('./verify-nagios.ts')).verifyNagios(candidate)
    case 'icinga2':
      return (await import('./verify-icinga2.ts')).verifyIcinga2(candidate)
    case 'sudoers':
      return (await import('./verify-sudoers.ts')).verifySudoers(candidate)
    case 'prometheus':
      return (await import('./verify-prometheus.ts')).verifyPrometheus(candidate)
    case 'grafana':
    case 'nrpe':
      // They cannot verify a file. renderNrpe() has refused lines that it would cut.
      return { kind: 'unasked' }
  }
}

/** Returns the real path of a directory. Throws a Refusal if it is missing or not a directory. */
function findFolder(folder: string): string {
  const stats = statSync(folder, { throwIfNoEntry: false })
  if (stats === undefined)
    throw new UserError(`${quotePath(folder)} does not exist`, [
      fix('Create it', `mkdir -p ${quoteWord(folder)}`),
    ])
  if (!stats.isDirectory()) throw new UserError(`${quotePath(folder)} is not a directory`)
  return realpathSync(folder)
}

function reportOf(
  { changes, unchanged, removals, refused, remarks }: DirectoryComparison,
  folder: string,
  verification: Verification = { kind: 'unasked' },
): PublishReport {
  if (refused.length > 0) return refusedReport(refused, remarks)
  const namesOf = (places: DirectoryComparison['removals']) =>
    places.map(({ path }) => relative(folder, path))
  return { written: namesOf(changes), unchanged, removed: namesOf(removals), refused, remarks, verification }
}

function refusedReport(refused: readonly UserError[], remarks: readonly string[] = []): PublishReport {
  return { written: [], unchanged: [], removed: [], refused, remarks, verification: { kind: 'unasked' } }
}

/** Turns a refusal or a failed system call into a report. Any other error is a bug and is rethrown. */
function refuse(error: unknown, { folder }: Publication): PublishReport {
  if (codeOf(error) === '' && !(error instanceof UserError)) throw error
  return refusedReport([refuseAfter('write to', folder, error)])
}

const isRoot = process.getuid?.() === 0

/**
 * Writes the new files beside their places, with their final mode and owner. The monitoring system then verifies these
 * very files.
 * @returns a function that removes them again, unless commit() has put them in their places
 */
export function stage(changes: readonly Change[]): () => void {
  const folders: string[] = []
  const discard = () => {
    for (const { path } of changes) remove(besideOf(path, 'new'))
    for (const folder of folders.toReversed()) attempt(() => inFolderOf(folder, place => rmdirSync(place)))
  }
  for (const change of changes) {
    try {
      makeFolderOf(change.path, folders)
      write(change)
    } catch (error) {
      discard()
      throw refuseAfter('write', change.path, error)
    }
  }
  return discard
}

/** Creates the directory of a file, with the owner and mode of its parent. */
function makeFolderOf(path: string, made: string[]): void {
  const folder = dirname(path)
  if (existsSync(folder)) return
  makeFolderOf(folder, made)
  inFolderOf(folder, (place, above) => {
    mkdirSync(place, 0o700)
    made.push(folder)
    inFolderOf(path, (_, descriptor) => give(descriptor, fstatSync(above), fstatSync(above).mode & 0o777))
  })
}

function write({ path, text, mode, owner }: Change): void {
  inFolderOf(path, (place, folder) => {
    const descriptor = openSync(besideOf(place, 'new'), 'wx', 0o600)
    try {
      writeFileSync(descriptor, text)
      give(descriptor, owner ?? fstatSync(folder), mode)
      fsyncSync(descriptor)
    } finally {
      closeSync(descriptor)
    }
  })
}

/** Sets the mode of a file and, as root, its owner. Only root can change the owner. */
function give(descriptor: number, { uid, gid }: NonNullable<Change['owner']>, mode: number): void {
  if (isRoot) fchownSync(descriptor, uid, gid)
  fchmodSync(descriptor, mode)
}

/** Renames the new files into their places and removes the obsolete ones. If one step fails, all are undone. */
export function commit(changes: readonly Change[], removals: readonly Destination[]): void {
  const all = [...changes, ...removals]
  const changed = all.find(({ path, stamp }) => stampOf(statFile(path)) !== stamp)
  if (changed !== undefined)
    throw new UserError(`${quotePath(changed.path)} was changed during this run`, [fix('Run this again')])
  const done: string[] = []
  try {
    for (const { path } of all) keepOld(path)
    for (const { path } of changes) {
      inFolderOf(path, place => renameSync(besideOf(place, 'new'), place))
      done.push(path)
    }
    for (const { path } of removals) {
      inFolderOf(path, place => unlinkSync(place))
      done.push(path)
    }
    for (const { path } of all) inFolderOf(path, (_, folder) => fsyncSync(folder))
  } catch (error) {
    for (const path of done.toReversed()) attempt(() => bringBack(path))
    throw refuseAfter('replace', (all[done.length] ?? all.at(-1))?.path ?? '', error)
  } finally {
    for (const { path } of all) remove(besideOf(path, 'old'))
  }
}

/** Gives the old file a second name, by which bringBack() finds it. */
function keepOld(path: string): void {
  inFolderOf(path, place => {
    try {
      linkSync(place, besideOf(place, 'old'))
    } catch (error) {
      if (codeOf(error) !== 'ENOENT') throw error
    }
  })
}

function bringBack(path: string): void {
  inFolderOf(path, place => {
    const old = besideOf(place, 'old')
    if (existsSync(old)) renameSync(old, place)
    else unlinkSync(place)
  })
}

/** Removes a temporary file, if it is there. */
function remove(path: string): void {
  attempt(() => inFolderOf(path, place => unlinkSync(place)))
}

function attempt(step: () => void): void {
  try {
    step()
  } catch {
    // What cannot be removed stays, and the next run tries again.
  }
}
