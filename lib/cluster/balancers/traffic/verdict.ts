/** What the judge of traffic finds, and how clear a comparison must be for that. */

import type { Harm, Server, TimeBucket, TrafficSource } from '@lvs/checks/balancers'

/** A server, and what its clients have got. */
export interface Witness<Seen extends TimeBucket = TimeBucket> {
  readonly server: Server
  readonly seen: Seen
}

export interface Verdict {
  readonly kind: 'failed' | 'slow'
  readonly source: TrafficSource
  /** Of the whole subject. */
  readonly harm: Harm
  /** An answer is slow from so many milliseconds. */
  readonly minMs?: number | undefined
  readonly usualMs?: number | undefined
  /** Only this share of the requests is slow. */
  readonly slowShare?: number | undefined
  /** The servers that differ from their siblings. Empty if all are alike, or unknown. */
  readonly outliers: readonly Witness<Harm>[]
  readonly siblings: readonly Witness[]
  /** The source only shows these servers, which are this share of all. Not every real server has an agent and a log. */
  readonly part?: { readonly servers: readonly Server[]; readonly share: number } | undefined
}

/** An outlier has so many times the failures or the time of its siblings, and a slow pool of its own past. */
export const factors = { failed: 4, slow: 10 }
/** The requests that show that siblings work, that a server is slow, and that a pool is. */
export const min = { ofSiblings: 5, ofServer: 5, ofOwn: 3, ofPool: 20 }
