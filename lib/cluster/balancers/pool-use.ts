import { isPaused, type Pool, type Server } from '@lvs/checks/balancers'

/** True if the pool has or has had a server or a client, so somebody needs it. */
export function showsUse({ hadServer, hadClient, servers, needs }: Pool): boolean {
  // A database always needs a leader, but it may never have had a follower of some kind.
  const counts = (server: Server): boolean => needs === 'leader' || server.whyUnused !== 'other role'
  return (
    Boolean(hadServer || hadClient) ||
    servers.some(server => server.alive === 'yes' && !isPaused(server) && counts(server))
  )
}
