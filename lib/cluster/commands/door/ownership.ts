import { realpathSync, statSync } from 'node:fs'
import { dirname } from 'node:path'

/**
 * Returns this file, or the first directory above it, that another user than root may change.
 * Throws the errors of a system call.
 */
export function findChangeable(path: string): string | undefined {
  for (let place: string = realpathSync.native(path); ; place = dirname(place)) {
    const about = statSync(place)
    // With the sticky bit, users can change only their own files in a directory.
    const isSticky: boolean = about.isDirectory() && (about.mode & 0o1000) !== 0
    const writers: number = about.mode & (about.gid === 0 ? 0o002 : 0o022)
    if (about.uid !== 0 || (writers !== 0 && !isSticky)) return place
    if (place === '/') return undefined
  }
}
