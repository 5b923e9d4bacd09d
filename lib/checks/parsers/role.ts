/**
 * Recognizes health checks that test for the role of a server, such as the leader of a database.
 * They fail on purpose on each server with another role.
 */

/** Matches the name of a role. The first group matches the names of a leader. */
const roleName: RegExp =
  /^(?:(?:is|check)[-_]?)?(?:(primary|master|(?:standby[-_])?leader|read-?write)|replica|slave|read-?only|standby|role)(?:[-_]?(?:check|chk|status))?(?:\.\w+)?$/i

/**
 * Returns the role that a word or a whole segment of a path names: `/primary`, `role:master`, but not `/masterdata`.
 * The last one counts. Each role that several servers may have is `follower`.
 */
export function findAskedRole(text: string): 'leader' | 'follower' | undefined {
  const found = text
    .split(/[^\w.-]+/)
    .map(word => roleName.exec(word))
    .findLast(Boolean)
  return found ? (found[1] === undefined ? 'follower' : 'leader') : undefined
}

/** True if only the active Vault passes a health check with this path. Its query may let standbys pass too. */
export function asksForActiveVault(path: string): boolean {
  return /^\/v1\/sys\/health(?:$|[?\s])/.test(path) && !/standby(?:ok(?!=false)|code)/.test(path)
}

/** True if the HTTP status is that of a Vault standby. Other error statuses are faults, such as 503 of a sealed server. */
export function isVaultStandby(status: number | undefined): boolean {
  return status === 429 || status === 473
}
