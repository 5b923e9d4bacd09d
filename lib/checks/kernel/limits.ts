/** RFC 8200. The kernel removes IPv6 from an interface whose MTU is smaller. */
export const smallestIpv6Mtu = 1280

/** Percent of the connection tracking table. A table that is nearly full is full at the next peak. */
export const conntrackLimits = { warning: 80, critical: 95 } as const
