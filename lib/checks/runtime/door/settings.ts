/** What root has set up for the user of a door. */
import { existsSync, readFileSync } from 'node:fs'
import { doorSettings, locateDoor } from '#core/door.ts'

export interface DoorUser {
  readonly name: string
  readonly uid: number
}

/** The instance of the unit, and the name of the file with the options. A directory server may have any name for a user. */
export function nameDoor({ name, uid }: DoorUser): string {
  return /^[a-z_][\w.-]*$/i.test(name) ? name : `${uid}`
}

export function findOwnUser(): DoorUser {
  const uid: number = process.getuid?.() ?? 0
  try {
    // An import would cost each check time at its start.
    return { name: process.getBuiltinModule('node:os').userInfo().username, uid }
  } catch {
    return { name: `${uid}`, uid }
  }
}

/** Whether root has opened a door for this process. A door that has not started since the boot has no socket. */
export function hasDoor(): boolean {
  if (existsSync(locateDoor(process.getuid?.() ?? 0))) return true
  return existsSync(doorSettings) && existsSync(`${doorSettings}/${nameDoor(findOwnUser())}`)
}

/** The options beside the usual ones that root has allowed for a door. undefined if this user cannot read them. */
export function readAllowed(door: string): string[] | undefined {
  try {
    return readFileSync(`${doorSettings}/${door}`, 'utf8').match(/^[^#\n].*/gm) ?? []
  } catch {
    return undefined
  }
}

export function hasSystemd(): boolean {
  return existsSync('/run/systemd/system')
}
