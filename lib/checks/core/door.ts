/** Through the door, an ordinary user gets the results that root would get (ADR 0008). */

/** The word before the state, if the door refuses a call. */
export const doorService = 'LVS DOOR'

/** The user that runs the checks behind the door. It may read each file, but change none. */
export const readerUser = 'lvs-checks-reader'

/** The only folder to which this user may write. */
export const readerStore = '/var/cache/lvs-checks-reader'

/** For each user with a door, a file lists the further options that its calls may have. */
export const doorSettings = '/etc/lvs-checks-door'

export const doorFolder = '/run/lvs-checks-door'

/** Only this user may connect to it. */
export function locateDoor(uid: number): string {
  return `${doorFolder}/${uid}`
}

/** These bytes come before a result, so that a caller can tell a busy door from a frozen one. */
export const progress = { queued: '\x01', begun: '\x02' } as const

/** An answer without a result begins like this. If the door itself is at fault, two more lines have the fix and its command. */
export const doorRefusal = `${doorService} UNKNOWN - `
