import { chmodSync, chownSync, mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'
import { runsAsRoot } from '../../user.ts'
import { keyOf } from './lock.ts'

/**
 * The endings of temporary files. No monitoring system reads such names.
 * If a run was killed, the next one finds its files by them.
 */
const endings = { new: '.lvs-checks-new', old: '.lvs-checks-old' }

/**
 * Returns the temporary path beside a file: for the new file until it is verified, or for the old one until all new ones are
 * in place.
 */
export function besideOf(path: string, kind: keyof typeof endings): string {
  return join(dirname(path), `.${basename(path)}${endings[kind]}`)
}

export function isTemporary(path: string): boolean {
  return basename(path).startsWith('.') && Object.values(endings).some(ending => path.endsWith(ending))
}

/** Replaces the temporary paths of new files in a text by their final paths. */
export function nameFinalPaths(text: string): string {
  return text.replace(/\.([^/\s'"]+)\.lvs-checks-new/g, '$1')
}

/**
 * Creates a temporary directory for the verification of new files.
 * @param group may enter it: a monitoring system that root starts verifies as its own user
 */
export function makeScratch(directory: string, group?: number): string {
  const path = mkdtempSync(join(tmpdir(), `${keyOf(directory)}-`))
  if (group !== undefined && runsAsRoot()) {
    chownSync(path, 0, group)
    chmodSync(path, 0o710)
  }
  return path
}

/** Removes what makeScratch() has made for an output directory, in this run and in those that were killed. */
export function removeScratch(directory: string): void {
  try {
    for (const name of readdirSync(tmpdir()))
      if (name.startsWith(`${keyOf(directory)}-`))
        rmSync(join(tmpdir(), name), { recursive: true, force: true })
  } catch {
    // It belongs to another user, or the monitoring system still writes there.
  }
}
