/** Writes new files beside their places, and then renames all or none of them into these places. */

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
  renameSync,
  rmdirSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs'
import { dirname } from 'node:path'
import { fix } from '@lvs/host/findings'
import { quotePath, UserError } from '@lvs/objects/site'
import { codeOf } from '@lvs/plugin/text'
import { refuseAfter } from '#load/user-error.ts'
import { runsAsRoot } from '../../user.ts'
import type { FileChange, OutputDestination } from './compare-directory.ts'
import { inDirectoryOf } from './in-directory.ts'
import { stampOf, statFile } from './read-output.ts'
import { besideOf } from './temporary-files.ts'

const isRoot = runsAsRoot()

/**
 * Writes the new files beside their places, with their final mode and owner. The monitoring system then verifies these
 * very files.
 * @returns a function that removes them again, unless commit() has put them in their places
 */
export function stage(changes: readonly FileChange[]): () => void {
  const directories: string[] = []
  const discard = () => {
    for (const { path } of changes) remove(besideOf(path, 'new'))
    for (const directory of directories.toReversed())
      attempt(() => inDirectoryOf(directory, place => rmdirSync(place)))
  }
  for (const change of changes) {
    try {
      makeDirectoryOf(change.path, directories)
      writeNewFile(change)
    } catch (error) {
      discard()
      throw refuseAfter('write', change.path, error)
    }
  }
  return discard
}

/** Creates the missing directories of a file, each with the owner and mode of its parent, and appends them to `made`. */
function makeDirectoryOf(path: string, made: string[]): void {
  const directory = dirname(path)
  if (existsSync(directory)) return
  makeDirectoryOf(directory, made)
  inDirectoryOf(directory, (place, above) => {
    mkdirSync(place, 0o700)
    made.push(directory)
    inDirectoryOf(path, (_, descriptor) =>
      setOwnerAndMode(descriptor, fstatSync(above), fstatSync(above).mode & 0o777),
    )
  })
}

/**
 * Writes a file under its temporary name. It gets the `owner` of the file that it replaces, or else that of its directory.
 * inDirectoryOf() passes a path (`place`) through the opened directory, so that no symbolic link can redirect the write.
 */
function writeNewFile({ path, text, mode, owner, group }: FileChange): void {
  inDirectoryOf(path, (place, directory) => {
    const descriptor = openSync(besideOf(place, 'new'), 'wx', 0o600)
    try {
      writeFileSync(descriptor, text)
      const { uid, gid } = owner ?? fstatSync(directory)
      // setOwnerAndMode() only changes the group as root, but an ordinary user may choose one of its own groups too.
      if (group !== undefined) fchownSync(descriptor, -1, group)
      setOwnerAndMode(descriptor, { uid, gid: group ?? gid }, mode)
      fsyncSync(descriptor)
    } finally {
      closeSync(descriptor)
    }
  })
}

/** Sets the mode of a file and, as root, its owner. Only root can change the owner. */
function setOwnerAndMode(
  descriptor: number,
  { uid, gid }: NonNullable<FileChange['owner']>,
  mode: number,
): void {
  if (isRoot) fchownSync(descriptor, uid, gid)
  fchmodSync(descriptor, mode)
}

/**
 * Renames the new files into their places and removes the obsolete ones. If one step fails, all are undone.
 * It first refuses a file that has changed since the comparison, which `stamp` reveals.
 */
export function commit(changes: readonly FileChange[], removals: readonly OutputDestination[]): void {
  const all = [...changes, ...removals]
  const changed = all.find(({ path, stamp }) => stampOf(statFile(path)) !== stamp)
  if (changed !== undefined)
    throw new UserError(`${quotePath(changed.path)} was changed during this run`, [fix('Run this again')])
  const done: string[] = []
  try {
    for (const { path } of all) linkOld(path)
    for (const { path } of changes) {
      inDirectoryOf(path, place => renameSync(besideOf(place, 'new'), place))
      done.push(path)
    }
    for (const { path } of removals) {
      inDirectoryOf(path, place => unlinkSync(place))
      done.push(path)
    }
    for (const { path } of all) inDirectoryOf(path, (_, directory) => fsyncSync(directory))
  } catch (error) {
    for (const path of done.toReversed()) attempt(() => restoreOld(path))
    throw refuseAfter('replace', (all[done.length] ?? all.at(-1))?.path ?? '', error)
  } finally {
    for (const { path } of all) remove(besideOf(path, 'old'))
  }
}

/** Gives the old file a second name, by which restoreOld() finds it. A new path has no old file. */
function linkOld(path: string): void {
  inDirectoryOf(path, place => {
    try {
      linkSync(place, besideOf(place, 'old'))
    } catch (error) {
      if (codeOf(error) !== 'ENOENT') throw error
    }
  })
}

/** Undoes the change of one path: puts the old file back, or removes the new one if there was none before. */
function restoreOld(path: string): void {
  inDirectoryOf(path, place => {
    const old = besideOf(place, 'old')
    if (existsSync(old)) renameSync(old, place)
    else unlinkSync(place)
  })
}

/** Removes a temporary file, if it is there. */
export function remove(path: string): void {
  attempt(() => inDirectoryOf(path, place => unlinkSync(place)))
}

function attempt(step: () => void): void {
  try {
    step()
  } catch {
    // What cannot be removed stays, and the next run tries again.
  }
}
