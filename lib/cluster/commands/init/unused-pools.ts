/** The pools of a proxy that have neither a server nor a client. */

import { hasServer, type Pool } from '@lvs/checks/balancers'
import { shortenKey } from '@lvs/checks/core'
import { showsUse } from '#balancers/pool-use.ts'

export interface UnusedPools {
  readonly certain: readonly string[]
  /** Their servers are dead, and no counter shows whether they have had clients. */
  readonly doubtful: readonly string[]
  /** The services that only lead to certain ones: `192.0.2.10:5002`. */
  readonly idleServices: readonly string[]
}

/** @param pools those of all directors */
export function selectUnusedPools(pools: readonly Pool[]): UnusedPools {
  const served = new Set(pools.flatMap(pool => (hasServer(pool) === 'no' ? [] : pool.services)))
  const hasDead = ({ servers }: Pool): boolean => servers.some(({ alive }) => alive === 'no')
  // If all servers behind a port are dead, that is a fault, and must not become the normal state.
  const mayBeUnused = (pool: Pool): boolean =>
    hasServer(pool) === 'no' &&
    !showsUse(pool) &&
    (!hasDead(pool) || pool.services.every(key => served.has(key)))
  const empty = [...Map.groupBy(pools, ({ name }) => name)].filter(([, same]) => same.every(mayBeUnused))
  const certain: string[] = empty.flatMap(([name, same]) =>
    same.every(each => each.hadClient === false || !hasDead(each)) ? name : [],
  )
  const needed = new Set(pools.flatMap(({ name, services }) => (certain.includes(name) ? [] : services)))
  // A port without any follower of some kind. Any other one may have a redirect or a file beside its pools.
  const idle = new Set(pools.flatMap(({ needs, services }) => (needs === 'follower' ? services : [])))
  return {
    certain,
    doubtful: empty.flatMap(([name]) => (certain.includes(name) ? [] : name)),
    idleServices: [...idle.difference(needed)].map(shortenKey),
  }
}
