import type { Pool } from '#balancers/tree.ts'

/** What a tree does not show. One director only knows `held`, and `unused` from its options. */
export interface Circumstances {
  /** The services whose clients this director has. */
  readonly held: ReadonlySet<string>
  /** The pools that the site file calls unused, and those that earlier looks have seen in use. */
  readonly unused?: ReadonlySet<string>
  readonly used?: ReadonlySet<string>
  /** The director with the clients lacks this pool too, or its agent is silent. So the fault is not one of the standby. */
  readonly isLostEverywhere?: (pool: Pool) => boolean
  /** What has a downtime: its websites, or else all its servers. */
  readonly findDowntime?: (pool: Pool) => 'website' | 'servers' | undefined
  /** A request through the VIP may reach it. */
  readonly mayBeAsked?: (pool: Pool) => boolean
}

export function isHeld(pools: readonly Pool[], { held }: Circumstances): boolean {
  return pools.some(({ services }) => services.some(key => held.has(key)))
}
