import type { BondedLink } from '#parsers/host/interface.ts'
import type { Rise } from '#probe/host/counter-memory.ts'
import type { Shaper } from '#probe/host/traffic-control.ts'

/** `halfDuplex` is the speed in Mbit/s. */
export type SlowLink = Shaper | { readonly name: string; readonly halfDuplex: number }

/** What the counters of the kernel show, compared with earlier runs. */
export interface Losses {
  /** Packets and entries that a full connection tracking table has dropped. */
  readonly conntrack?: Rise & { readonly limit: number }
  /** Links of bonds that are down, or that have been down lately. */
  readonly links: readonly (BondedLink & { readonly rise?: Rise })[]
}

/** RFC 8200. The kernel removes IPv6 from an interface whose MTU is smaller. */
export const smallestIpv6Mtu = 1280

/** Percent of the connection tracking table. A table that is nearly full is full at the next peak. */
export const conntrackLimits = { warning: 80, critical: 95 } as const
