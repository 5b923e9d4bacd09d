/**
 * Names and paths of the privileged helper (`lvs-checks door`).
 * Through it, an ordinary user gets the results that root would get (ADR 0008).
 */

/** The user of the helper's worker, which runs the checks. It may read each file, but change none. */
export const helperWorkerUser = 'lvs-checks-reader'

/** The service name before the state, if the privileged helper refuses a call. */
export const helperService = 'LVS DOOR'

/** The only directory to which the worker may write. */
export const helperWorkerStateDirectory = '/var/cache/lvs-checks-reader'

/** The directory with a file for each user of the helper. The file lists the further options that this user's calls may have. */
export const helperSettings = '/etc/lvs-checks-door'

/** The directory with the sockets of the privileged helper. */
export const helperDirectory = '/run/lvs-checks-door'

/** Returns the path of the helper's socket for a user. Only this user may connect to it. */
export function locateHelper(uid: number): string {
  return `${helperDirectory}/${uid}`
}

/** The bytes that the helper sends before a result, so that a caller can distinguish a busy helper from a frozen one. */
export const progress = { queued: '\x01', begun: '\x02' } as const

/** The beginning of a response without a result. If the helper itself is at fault, two more lines have the fix and its command. */
export const helperRefusal = `${helperService} UNKNOWN - `
