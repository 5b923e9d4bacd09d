/** The result of judging traffic, and the thresholds for comparing servers. */

import type { Server } from '#pools/tree.ts'
import type { TrafficImpact } from './impact.ts'
import type { TrafficSource } from './traffic.ts'
import type { TrafficWindow } from './windows.ts'

/** A server and the traffic that was measured for it. */
export interface MeasuredServer<Seen extends TrafficWindow = TrafficWindow> {
  readonly server: Server
  readonly seen: Seen
}

/** Traffic that fails or is slow, with the servers that stand out and those that they were compared with. */
export interface TrafficVerdict {
  readonly kind: 'failed' | 'slow'
  readonly source: TrafficSource
  /** The impact on the whole pool, website or program. */
  readonly impact: TrafficImpact
  /** A response counts as slow from so many milliseconds. */
  readonly minMs?: number | undefined
  /** Only this share of the requests is slow. */
  readonly slowShare?: number | undefined
  /** The servers that differ from their siblings. Empty if all are alike, or unknown. */
  readonly outliers: readonly MeasuredServer<TrafficImpact>[]
  readonly siblings: readonly MeasuredServer[]
  /** Present if the source covers only these servers, which are this share of all. Not every real server has an agent and a log. */
  readonly part?: { readonly servers: readonly Server[]; readonly share: number } | undefined
}

/**
 * How many times the failures or the response time of its siblings an outlier has.
 * `slow` also compares a pool with its own past.
 */
export const factors = { failed: 4, slow: 10 }
/**
 * The minimum numbers of requests that show that siblings work, that a server is slow, and that a pool is slow.
 * `ofOwn` replaces `ofServer` for the test requests of the monitoring host.
 */
export const min = { ofSiblings: 5, ofServer: 5, ofOwn: 3, ofPool: 20 }
