import type { FirstHop, OwnAddress } from '@lvs/host/network'
import type { Outcome } from '@lvs/host/probes'
import type { PingReply } from '@lvs/host/requests'

/** How a director responds to the monitoring host. */
export interface RemoteDirectorFacts {
  readonly ping: Outcome<PingReply>
  readonly port: number
  /** The TCP connection. With --ping-first, only if ping has got no reply. */
  readonly connection?: Outcome<{ readonly address: string; readonly connectMs: number }>
  /** Where the packets for the director go first. Only if nothing there has answered. */
  readonly firstHop?: FirstHop
  /** Set if the address looks like a VIP of this host. */
  readonly own?: OwnAddress
}
