import type { BondedLink, CounterRise, Shaper } from '@lvs/host/network'

/** An interface that loses or delays packets, through traffic control or half duplex. `halfDuplex` is its speed in Mbit/s. */
export type SlowLink = Shaper | { readonly name: string; readonly halfDuplex: number }

/** The drops and link failures that the kernel has counted since earlier runs. */
export interface KernelLosses {
  /** Packets and entries that a full connection tracking table has dropped. */
  readonly conntrack?: CounterRise & { readonly limit: number }
  /** Seconds since a run has found that nf_conntrack_max was raised. */
  readonly raisedAgo?: number
  /** Links of bonds that are down, or that have been down lately. */
  readonly links: readonly (BondedLink & { readonly rise?: CounterRise })[]
}

/** The minimum MTU of IPv6 (RFC 8200). The kernel removes IPv6 from an interface whose MTU is smaller. */
export const smallestIpv6Mtu = 1280

/** Thresholds in percent of the connection tracking table. A table that is nearly full is full at the next peak. */
export const conntrackLimits = { warning: 80, critical: 95 } as const
