/** The keys for the traffic of a program, a pool and a server, and the lookup of that traffic for a list of pools. */

import type { Pool } from '#pools/tree.ts'
import type { Traffic } from './traffic.ts'

/** The key for the traffic of a whole program. It cannot collide with a pool, because the name of a pool has no space. */
export const keyOfAll: string = 'all requests'

/** Returns the key of a server: the key of its pool, a line break, and its own name. */
export function keyOfServer(pool: string, server: string): string {
  return `${pool}\n${server}`
}

/** Returns the key of the pool of a server, and any other key as it is. */
export function poolOf(key: string): string {
  const end: number = key.indexOf('\n')
  return end < 0 ? key : key.slice(0, end)
}

/** Adds the traffic of each pool, of each server and of all requests. `find` returns the traffic of a key. */
export function attachTraffic<Own extends Pick<Pool, 'name' | 'servers'>>(
  pools: readonly Own[],
  find: (key: string) => Traffic[] | undefined,
): { readonly pools: Own[]; readonly traffic: Traffic[] | undefined } {
  const owns = pools.map(pool => ({
    ...pool,
    traffic: find(pool.name),
    servers: pool.servers.map(server => ({ ...server, traffic: find(keyOfServer(pool.name, server.name)) })),
  }))
  return { pools: owns, traffic: find(keyOfAll) }
}
