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

/**
 * Returns the role that a server reports in the body of its response: as Patroni does in JSON, or as its only word.
 * A database that does not run has no role, and an error page that repeats the path reports none.
 */
export function findReportedRole(body: string): 'leader' | 'follower' | undefined {
  const read = (key: string): string | undefined => new RegExp(`"${key}" ?: ?"([^"]{1,40})"`).exec(body)?.[1]
  // Only the first `state` counts, because Patroni also lists the states of the replicas of a leader.
  if (!/^(?:running|streaming)$/.test(read('state') ?? 'running')) return undefined
  const word: string = read('role') ?? body.trim()
  const isName: boolean = /^[a-z_-]{1,40}$/i.test(word) && !/^(?:is|check|role)/i.test(word)
  return isName ? findAskedRole(word.replace(/^secondary$/i, 'replica')) : undefined
}

/** True if a server fails the health check of this path only because of the role that it reports in `body`. */
export function reportsOtherRole(body: string, path: string): boolean {
  const [reported, asked] = [findReportedRole(body), findAskedRole(path.replace(/\?.*/s, ''))]
  if (reported === undefined) return false
  // Patroni has more paths: its root for the leader, and those for some kinds of replicas.
  if (asked === undefined) return reported === 'follower' || path !== '/'
  return reported !== asked || /"noloadbalance" ?: ?true/.test(body)
}

/** True if only the active Vault passes a health check with this path. Its query may let standbys pass too. */
export function asksForActiveVault(path: string): boolean {
  return /^\/v1\/sys\/health(?:$|[?\s])/.test(path) && !/standby(?:ok(?!=false)|code)/.test(path)
}

/** True if the HTTP status is that of a Vault standby. Other error statuses are faults, such as 503 of a sealed server. */
export function isVaultStandby(status: number | undefined): boolean {
  return status === 429 || status === 473
}
