import { isPaused, type Pool, type Server } from '@lvs/checks/balancers'

/** True if the pool has or has had a server or a client, so somebody needs it. */
export function showsUse({ hadServer, hadClient, servers, needs }: Pool): boolean {
  // A database always needs a leader, but it may never have had a follower of some kind.
  const counts = (each: Server): boolean => needs === 'leader' || each.whyUnused !== 'other role'
  return (
    Boolean(hadServer || hadClient) ||
    servers.some(each => each.alive === 'yes' && !isPaused(each) && counts(each))
  )
}
