/** The settings and connections of IPVS on a director, as input for a simulation. */
export interface SimulatedIpvsState {
  /** The values in net.ipv4.vs that could be read. */
  readonly settings: Readonly<Record<string, number>>
  /** Only services with connections. Absent if the connections are unknown. */
  readonly services?: readonly VirtualServerConnections[]
  /** Absent if the list of connections could not be read. */
  readonly sample?: ConnectionListStatistics
}

/** The connections of one virtual server. On a standby they are copies. */
export interface VirtualServerConnections {
  readonly key: string
  /** The established connections of each real server, in the order of its row in the table. */
  readonly open: readonly number[]
  /**
   * Fingerprints of connections, four characters each. `idle` ones are established, and so old that a copy must
   * have arrived. `busy` ones are established, and may be new. `closed` ones have just ended.
   */
  readonly idle?: string
  readonly busy?: string
  readonly closed?: string
}

/** Statistics from the beginning of the connection list. The kernel sorts the list by a hash, so this is a fair sample. */
export interface ConnectionListStatistics {
  /** True if the sample is the whole list. */
  readonly isWhole: boolean
  /** True if each established connection has a fingerprint in its `VirtualServerConnections`. */
  readonly hasFingerprints: boolean
  /** The share of the established connections that are idle, from 0 to 1. */
  readonly idleShare: number
  /** Connections that have ended on this director so long ago that a copy must have arrived. */
  readonly ended: number
  /** Copies of connections that have ended on another director. */
  readonly endedCopies: number
  /** For each real server: the clients with a persistence entry, and the seconds until the last entry expires. */
  readonly remembered: readonly (readonly [address: string, clients: number, seconds: number])[]
  /** For each real server: its entries for UDP. In the table of a firewall mark, they look like connections that have ended. */
  readonly flows: readonly (readonly [address: string, entries: number])[]
}
