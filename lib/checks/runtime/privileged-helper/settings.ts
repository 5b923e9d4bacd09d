/** Finds out whether and how root has set up the privileged helper for a user. */

import { existsSync, readFileSync } from 'node:fs'
import { helperSettings, locateHelper } from '@lvs/host/system'

/** The user for whom a privileged helper runs. */
export interface HelperUser {
  readonly name: string
  readonly uid: number
}

/**
 * Returns the name of the helper's systemd instance and of its options file: the user name, or the uid if the name is
 * unusual. A directory server may have any name for a user.
 */
export function nameHelper({ name, uid }: HelperUser): string {
  return /^[a-z_][\w.-]*$/i.test(name) ? name : `${uid}`
}

export function findOwnUser(): HelperUser {
  const uid: number = process.getuid?.() ?? 0
  try {
    // An import would cost each check time at its start.
    return { name: process.getBuiltinModule('node:os').userInfo().username, uid }
  } catch {
    return { name: `${uid}`, uid }
  }
}

/** True if root has set up a privileged helper for this user. A helper that has not started since the boot has no socket. */
export function hasHelper(): boolean {
  if (existsSync(locateHelper(process.getuid?.() ?? 0))) return true
  return existsSync(helperSettings) && existsSync(`${helperSettings}/${nameHelper(findOwnUser())}`)
}

/** Reads the additional options that root has allowed for a privileged helper. Returns undefined if this user cannot read them. */
export function readAllowed(user: string): string[] | undefined {
  try {
    return readFileSync(`${helperSettings}/${user}`, 'utf8').match(/^[^#\n].*/gm) ?? []
  } catch {
    return undefined
  }
}

/** True if this host was booted with systemd. */
export function hasSystemd(): boolean {
  return existsSync('/run/systemd/system')
}
