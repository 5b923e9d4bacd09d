/** Writes the files of `status --save` and `--html`. */

import { closeSync, fchownSync, openSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { explainSystemError } from '@lvs/host/probes'
import { codeOf, quote } from '@lvs/plugin/text'
import { runsAsRoot } from '../user.ts'

/**
 * Replaces a file atomically, so that nobody reads half of it. Returns an error message on failure.
 * A `private` file gets the mode 0600. Any other keeps its mode, as far as the umask allows.
 */
export function replaceFile(path: string, text: string, access?: 'private'): string | undefined {
  const temporary = `${path}.${process.pid}.new`
  try {
    const old = statSync(path, { throwIfNoEntry: false })
    if (old?.isFile() === false) return `cannot write ${quote(path)}: it is not a regular file`
    const mode: number = access ? 0o600 : (old?.mode ?? 0o666) & 0o777
    const descriptor: number = openSync(temporary, 'wx', mode)
    try {
      if (access) giveToCaller(descriptor)
      writeFileSync(descriptor, text, { flush: true })
    } finally {
      closeSync(descriptor)
    }
    renameSync(temporary, path)
    return undefined
  } catch (error) {
    try {
      rmSync(temporary)
    } catch {
      // It was not created.
    }
    if (codeOf(error) === 'ENOENT') return `cannot write ${quote(path)}: its directory does not exist`
    return explainSystemError(`cannot write ${quote(path)}`, error).text
  }
}

/**
 * Gives a file to the user who has called sudo.
 * After `sudo lvs-checks status --save`, the administrator must be able to pass it on.
 */
function giveToCaller(descriptor: number): void {
  const caller: number = Number(process.env.SUDO_UID)
  try {
    if (runsAsRoot() && caller > 0) fchownSync(descriptor, caller, -1)
  } catch {
    // Some file systems have no owners. root keeps the file then.
  }
}
