import { chmodSync, chownSync, mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { keyOf } from './lock.ts'

/**
 * Makes a folder for the verification of new files.
 * @param group may enter it: a monitoring system that root starts verifies as its own user
 */
export function makeScratch(folder: string, group?: number): string {
  const path = mkdtempSync(join(tmpdir(), `${keyOf(folder)}-`))
  if (group !== undefined && process.getuid?.() === 0) {
    chownSync(path, 0, group)
    chmodSync(path, 0o710)
  }
  return path
}

/** Removes what makeScratch() has made for a folder, in this run and in those that were killed. */
export function removeScratch(folder: string): void {
  try {
    for (const name of readdirSync(tmpdir()))
      if (name.startsWith(`${keyOf(folder)}-`)) rmSync(join(tmpdir(), name), { recursive: true, force: true })
  } catch {
    // It belongs to another user, or the monitoring system still writes there.
  }
}
