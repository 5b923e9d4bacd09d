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
import { fix } from '@lvs/checks/core'
import { codeOf } from '@lvs/plugin/text'
import { quotePath, Refusal, refuseAfter } from '#site/options/refusal.ts'
import { inFolderOf } from './in-folder.ts'
import { type Change, type Destination, stampOf, statFile } from './survey.ts'
import { besideOf } from './temporary-files.ts'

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

/** Makes the folder of a file, with the owner and mode of the folder above it. */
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

/** Only root can give a file away. */
function give(descriptor: number, { uid, gid }: NonNullable<Change['owner']>, mode: number): void {
  if (isRoot) fchownSync(descriptor, uid, gid)
  fchmodSync(descriptor, mode)
}

/** Renames the new files into their places and removes the obsolete ones. If one step fails, all are undone. */
export function commit(changes: readonly Change[], removals: readonly Destination[]): void {
  const all = [...changes, ...removals]
  const changed = all.find(({ path, stamp }) => stampOf(statFile(path)) !== stamp)
  if (changed !== undefined)
    throw new Refusal(`${quotePath(changed.path)} was changed during this run`, [fix('Run this again')])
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
export function remove(path: string): void {
  attempt(() => inFolderOf(path, place => unlinkSync(place)))
}

function attempt(step: () => void): void {
  try {
    step()
  } catch {
    // What cannot be removed stays, and the next run tries again.
  }
}
