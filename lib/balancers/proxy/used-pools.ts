/** Remembers which pools have ever been in use, to tell a pool that has failed from one that nobody needs. */
import { checksum } from '@lvs/host/data'
import { openStored, type StateFileProbes, storedFiles } from '@lvs/host/state'
import { isPaused, type Pool, type Server } from '#pools/tree.ts'

/** True if the pool has or has had a server or a client, so somebody needs it. */
export function showsUse({ hadServer, hadClient, servers, needs }: Pool): boolean {
  // A database always needs a leader, but it may never have had a follower of some kind.
  const counts = (server: Server): boolean => needs === 'leader' || server.whyUnused !== 'other role'
  return (
    Boolean(hadServer || hadClient) ||
    servers.some(server => server.alive === 'yes' && !isPaused(server) && counts(server))
  )
}

/**
 * Marks the pools that an earlier run has seen in use, and saves them. nginx has no counters, and a reload of HAProxy resets
 * its own. A pool is forgotten when it leaves the configuration.
 * @param services the ports that lead to these pools
 */
export async function markUsedPools(
  pools: readonly Pool[],
  services: readonly string[],
  { store }: StateFileProbes,
): Promise<Pool[]> {
  // A lost file costs little: a pool without servers still alarms.
  const file = openStored<string[]>(storedFiles.usedPools, `${checksum(services.join())}`, { store })
  const earlier = new Set<string>(await file.load())
  const used: string[] = pools.flatMap(pool => (showsUse(pool) || earlier.has(pool.name) ? pool.name : []))
  if (earlier.symmetricDifference(new Set(used)).size > 0) await file.save(used)
  return pools.map(pool => (earlier.has(pool.name) && !showsUse(pool) ? { ...pool, hadServer: true } : pool))
}
