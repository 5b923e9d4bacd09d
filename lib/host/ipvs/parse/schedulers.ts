/**
 * The properties of an IPVS scheduler, as in net/netfilter/ipvs of Linux.
 * A scheduler without any of these properties skips real servers that are full or have weight 0.
 */
export interface Scheduler {
  /** A hash of this address chooses the real server. If that one is full or has weight 0, the kernel refuses the client. */
  readonly hashes?: 'client' | 'VIP'
  /** The flag with which the scheduler chooses another real server instead of refusing the client. */
  readonly fallback?: string
  /** The hash skips a real server that has never had a weight above 0. */
  readonly skipsUnused?: true
  /** A real server is full as soon as it has more established connections than its weight. */
  readonly isLimitedByWeight?: true
}

export const schedulers: ReadonlyMap<string, Scheduler> = new Map<string, Scheduler>([
  ['rr', {}],
  ['wrr', {}],
  ['lc', {}],
  ['wlc', {}],
  ['lblc', {}],
  ['sh', { hashes: 'client', fallback: 'sh-fallback' }],
  ['mh', { hashes: 'client', fallback: 'mh-fallback', skipsUnused: true }],
  ['dh', { hashes: 'VIP' }],
  ['fo', {}],
  ['ovf', { isLimitedByWeight: true }],
  ['lblcr', {}],
  ['sed', {}],
  ['nq', {}],
  ['twos', {}],
])

/** Returns the properties of an IPVS scheduler, or none for an unknown one. */
export function findScheduler(name: string): Scheduler {
  return schedulers.get(name) ?? {}
}
