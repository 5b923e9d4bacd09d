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

/** What a caller sends to the reader, as JSON. */
export interface DoorRequest {
  /** The name of a check, and its options. */
  readonly words: readonly string[]
  readonly colour: boolean
  readonly isTerminal?: boolean
  /** NRPE has started the caller. */
  readonly isNrpe: boolean
  /** The network namespace of the caller. A check is about that one. */
  readonly network?: number | undefined
  /** The `--allow` of a key for ssh. The reader then only allows the further options that both the key and root allow. */
  readonly keyAllows?: readonly string[] | undefined
}
