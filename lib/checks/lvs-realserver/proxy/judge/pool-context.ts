import type { Pool } from '@lvs/balancers/pools'

/**
 * Context for judging the pools of a proxy, which its `Tree` does not show.
 * A single director only knows `held`, and `unused` from its options.
 */
export interface PoolContext {
  /** The services whose VIP this director holds, so that it has their clients. */
  readonly held: ReadonlySet<string>
  /** The pools that the site file or --unused-pool calls unused. `used` has those that earlier snapshots have shown in use. */
  readonly unused?: ReadonlySet<string>
  readonly used?: ReadonlySet<string>
  /** Set if one director is checked alone, not as a part of a cluster. Hints then name options instead of the site file. */
  readonly isAlone?: true
  /**
   * True if the director with the clients has lost this pool too, or its agent does not respond.
   * Then the fault is not specific to the standby.
   */
  readonly isLostEverywhere?: (pool: Pool) => boolean
  /** Returns what is in a scheduled downtime: the websites of the pool, or else all its servers. */
  readonly findDowntime?: (pool: Pool) => 'website' | 'servers' | undefined
  /** True if a test request through the VIP may reach the pool. */
  readonly mayBeAsked?: (pool: Pool) => boolean
}

/** True if this director holds the VIP of a service of these pools. */
export function isHeld(pools: readonly Pool[], { held }: PoolContext): boolean {
  return pools.some(({ services }) => services.some(key => held.has(key)))
}
