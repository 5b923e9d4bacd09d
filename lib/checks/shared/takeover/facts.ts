/** What the runs have seen of a part that a director may only set up when it becomes MASTER, such as its IPVS table. */
export interface TakeoverEvidence {
  /** What may set the part up: `notify_master /usr/local/bin/start`. */
  readonly by: string
  /**
   * `at a failover`: the standby lacked the part, and had it as MASTER.
   * `on the standby`: it has worked in this role, so its absence is a fault.
   */
  readonly seen: 'at a failover' | 'on the standby' | 'never'
}

/** The value of `by` for a name server, which binds a new address without any script. */
export const byNameServer: string = 'the name server'
