/** Health checks that ask for a role fail on purpose on each server with another role. */

const roleName: RegExp =
  /^(?:(?:is|check)[-_]?)?(?:(primary|master|(?:standby[-_])?leader|read-?write)|replica|slave|read-?only|standby|role)(?:[-_]?(?:check|chk|status))?(?:\.\w+)?$/i

/**
 * The role that a word or a whole segment of a path names: `/primary`, `role:master`, but not `/masterdata`. The last one counts.
 * Each role that several servers may have is `follower`.
 */
export function findAskedRole(text: string): 'leader' | 'follower' | undefined {
  const found = text
    .split(/[^\w.-]+/)
    .map(word => roleName.exec(word))
    .findLast(Boolean)
  return found ? (found[1] === undefined ? 'follower' : 'leader') : undefined
}

/** Only the active Vault passes this path, unless the query lets standbys pass. */
export function asksForActiveVault(path: string): boolean {
  return /^\/v1\/sys\/health(?:$|[?\s])/.test(path) && !/standby(?:ok(?!=false)|code)/.test(path)
}

/** Any other status is a fault, such as 503 of a sealed server. */
export function isVaultStandby(status: number | undefined): boolean {
  return status === 429 || status === 473
}
