/** Reads the files and directories of the monitoring system. */

import { type BigIntStats, type Dirent, existsSync, lstatSync, readdirSync } from 'node:fs'
import { dirname } from 'node:path'
import { readFile } from '@lvs/host/files'
import { inDirectoryOf } from './in-directory.ts'

export const sizeLimit = 64 * 1024 * 1024

/** Lists a directory, or nothing if this user cannot read it. Then this user has written no files there either. */
export function listDirectory(directory: string): Dirent[] {
  try {
    return readdirSync(directory, { withFileTypes: true })
  } catch {
    return []
  }
}

/** Reads a file, or returns an empty string if this user cannot. */
export function readText(path: string, limit = sizeLimit): string {
  const content = readFile(path, limit)
  return content.ok ? toUnixText(content.value.toString()) : ''
}

/** Returns the status of a file without following a symbolic link, or undefined if it does not exist. */
export function statFile(path: string): BigIntStats | undefined {
  if (!existsSync(dirname(path))) return undefined
  return inDirectoryOf(path, place => lstatSync(place, { bigint: true, throwIfNoEntry: false }))
}

/** A text that differs as soon as somebody changes, replaces or removes the file. */
export function stampOf(stats: BigIntStats | undefined): string {
  return stats === undefined ? 'none' : `${stats.ino} ${stats.size} ${stats.mtimeNs} ${stats.ctimeNs}`
}

/** Removes what an editor on Windows or a checkout adds: a byte order mark, and CR at the end of each line. */
export function toUnixText(text: string): string {
  return text.replace(/^\ufeff|\r(?=\n)/g, '')
}
