import type { Pool, Server } from '../tree.ts'

/**
 * A failed health check for one role does not prove the other role. The leader fails the check for followers, and a broken
 * member fails both.
 */
export function joinRoles(pools: readonly Pool[]): Pool[] {
  const listAddresses = (needs: Pool['needs'], test: (server: Server) => boolean): Set<string> =>
    new Set(
      pools
        .flatMap(pool => (pool.needs === needs ? pool.servers.filter(test) : []))
        .map(({ address }) => address),
    )
  const leaders = listAddresses('leader', ({ role }) => role === 'leader')
  const refused = listAddresses('follower', hasOtherRole).difference(
    listAddresses('follower', each => !hasOtherRole(each)),
  )
  const findRole = ({ address, role }: Server): Server['role'] =>
    leaders.has(address) ? 'leader' : refused.has(address) ? 'unknown' : role
  return pools.map(pool => ({
    ...pool,
    servers: pool.servers.map(each => (hasOtherRole(each) ? { ...each, role: findRole(each) } : each)),
  }))
}

function hasOtherRole({ whyUnused }: Server): boolean {
  return whyUnused === 'other role'
}
