/** A host as people type it for ssh. No part can begin with `-`, or contain a blank, a quote or a character that ssh expands. */

import { type Endpoint, parseEndpoint } from '@lvs/host/addresses'

/** A host as a user has typed it, perhaps with a user name and a port. */
export interface TypedHost extends Endpoint {
  readonly user: string | undefined
  /** True if it begins with `ssh://`. */
  readonly isSsh: boolean
}

/** Matches a user name. Directory servers have names such as `jane@corp.example` and `CORP\jane`. */
export const userName: RegExp = /^(?=.{1,128}$)\w[\w.-]*(?:[@\\+]\w[\w.-]*)?$/

/** Reads `[ssh://][USER@]HOST[:PORT]`. An IPv6 address needs brackets before a port. */
export function parseTypedHost(text: string): TypedHost | undefined {
  const isSsh: boolean = text.startsWith('ssh://')
  const bare: string = isSsh ? text.slice('ssh://'.length).replace(/\/$/, '') : text
  const at: number = bare.lastIndexOf('@')
  const written: string | undefined = at < 0 ? undefined : bare.slice(0, at)
  const user: string | undefined = isSsh ? written?.replace(/%40|%5c/i, decodeURIComponent) : written
  const endpoint: Endpoint | undefined = parseEndpoint(bare.slice(at + 1))
  if (endpoint === undefined || (user !== undefined && !userName.test(user))) return undefined
  return { ...endpoint, user, isSsh }
}
