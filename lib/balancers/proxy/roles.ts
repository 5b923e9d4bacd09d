/** Combines the health checks of leader pools and follower pools to find the role of each database server. */

import type { Pool, Server } from '#pools/tree.ts'
import type { ConfiguredBackend, ConfiguredPool } from './proxy.ts'

/**
 * Corrects the role of each server by comparing the leader and follower pools. A failed health check for one role does not
 * prove the other role: the leader fails the check for followers, and a broken member fails both.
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
    listAddresses('follower', server => !hasOtherRole(server)),
  )
  const findRole = ({ address, role }: Server): Server['role'] =>
    leaders.has(address) ? 'leader' : refused.has(address) ? 'unknown' : role
  return pools.map(pool => ({
    ...pool,
    servers: pool.servers.map(server =>
      hasOtherRole(server) ? { ...server, role: findRole(server) } : server,
    ),
  }))
}

/**
 * Marks a Redis server as down if it fails both role checks. Each Redis is a master or a replica, so it must pass one.
 * Patroni is exempt, because it may exclude a member on purpose.
 */
export function failRoleless(pools: readonly ConfiguredPool[]): ConfiguredPool[] {
  const fails = (server: ConfiguredBackend, needs: Pool['needs']): boolean =>
    server.link.isRedis === true && hasOtherRole(server) && server.alive === 'yes' && server.role !== needs
  const listAddresses = (needs: Pool['needs'], isFailing: boolean): Set<string> =>
    new Set(
      pools
        .flatMap(pool => (pool.needs === needs ? pool.servers : []))
        .flatMap(backend => (fails(backend, needs) === isFailing ? backend.address : [])),
    )
  const listRejected = (needs: Pool['needs']): Set<string> =>
    listAddresses(needs, true).difference(listAddresses(needs, false))
  const roleless: Set<string> = listRejected('leader').intersection(listRejected('follower'))
  const down = { alive: 'no', whyUnused: 'failed', role: 'unknown', defect: { kind: 'no role' } } as const
  return pools.map(pool => ({
    ...pool,
    servers: pool.servers.map(server =>
      roleless.has(server.address) && hasOtherRole(server) ? { ...server, ...down } : server,
    ),
  }))
}

function hasOtherRole({ whyUnused }: Server): boolean {
  return whyUnused === 'other role'
}
