import type { FirstHop } from '#probe/host/first-hop.ts'
import type { OwnAddress } from '#probe/host/own-address.ts'
import type { PingReply } from '#probe/net/ping.ts'
import type { Outcome } from '#probe/outcome.ts'

/** How a director answers the monitoring host. */
export interface RemoteFacts {
  readonly ping: Outcome<PingReply>
  readonly port: number
  /** With --ping-first, only if ping has got no answer. */
  readonly connection?: Outcome<{ readonly address: string; readonly connectMs: number }>
  /** Where the packets for the director go first. Only if nothing there has answered. */
  readonly firstHop?: FirstHop
  /** The address looks like a VIP of this host. */
  readonly own?: OwnAddress
}
