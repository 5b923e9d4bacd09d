import type { DirectResult, ReplicaSeenByPrimary, Replication } from '@lvs/host/requests'

/** The facts that the cluster model needs from a check. Unlike a problem, they depend on no rule, state or sentence. */
export interface ObservedFacts {
  /** False if the host check gets no response at all. */
  readonly isUp?: boolean
  /** True if the name of the host does not resolve on this host. */
  readonly isUnresolved?: boolean
  readonly answersPing?: boolean
  readonly agentAnswers?: boolean

  readonly keepalivedRuns?: boolean
  readonly failing?: readonly FailingTracker[]
  /** The instances that cannot become MASTER until keepalived restarts. */
  readonly stuck?: readonly string[]
  /** The directions in which the firewall drops VRRP adverts. */
  readonly lostAdverts?: readonly ('in' | 'out')[]
  readonly lacksSyncDaemon?: boolean
  /** True if the IPVS table shows connection counts. `ipvsadm -S` has 0 for each real server. */
  readonly countsConnections?: boolean
  /** The real servers that work, but fail a health check that tests for another role: `TCP 192.0.2.10:5432 192.0.2.22:5432`. */
  readonly withOtherRole?: readonly string[]

  /** True if a program of this real server listens for one of its services. */
  readonly listens?: boolean
  /** Own addresses and TCP ports on which nothing listens, although the service runs. Health checks may connect there. */
  readonly closed?: readonly OwnEndpoint[]
  /** The VIPs that a real server needs. `bound` is absent if that is unknown. `elsewhere` counts those that are not on lo. */
  readonly vips?: { readonly needed: number; readonly bound?: number; readonly elsewhere: number }
  /** With NAT: true if the real server routes its responses to a VIP. */
  readonly usesGatewayVip?: boolean
  /** With NAT: the next hop of its default route, for each family. */
  readonly defaultGateways?: readonly string[]
  /** What a real server was checked for. NRPE takes no arguments, so the monitoring host does not know that. */
  readonly checked?: readonly CheckedVip[]
  /** Sentences about the full file systems that its programs may need. */
  readonly fullDisks?: readonly string[]

  /** The results of the test requests, one for each protocol. */
  readonly requests?: readonly RequestResult[]
  /** The results of the database queries: one through the VIP, and one for each real server that serves. */
  readonly databases?: readonly DatabaseResult[]
}

/** A VIP and its ports, as check_lvs_realserver has checked them. With NAT, a real server has no VIP. */
export interface CheckedVip {
  readonly method: 'DR' | 'NAT' | 'TUN'
  /** Absent for NAT. */
  readonly vip?: string
  /** `80`, `53/udp` */
  readonly ports: readonly string[]
}

/** The maximum length of `checked`. The list must fit into the response of an agent. */
export const maxChecked: number = 100

/** What the protocol handshake with a database has shown about its role and its replication. */
export interface DatabaseResult {
  readonly protocol: string
  /** Absent for the VIP. */
  readonly address?: string
  readonly port?: number
  readonly isReadOnly?: boolean
  readonly replication?: Replication
  /** The replicas, if this is a primary that lists them. */
  readonly replicas?: readonly ReplicaSeenByPrimary[]
  /** Why `replication` and `replicas` are absent. */
  readonly hidden?: Replication['reason']
}

/** A tracked script or interface that fails, and the VRRP instances that track it. */
export interface FailingTracker {
  readonly kind: 'script' | 'interface'
  readonly name: string
  readonly instances: readonly string[]
  readonly hasTimedOut?: boolean
}

/** The result of the test connections to one service, through its VIP and to its real servers. */
export interface RequestResult {
  /** Whether the service responds through its VIP. Absent if the connections have no result. */
  readonly answers?: boolean
  /** The response time. Of several connections, the median. */
  readonly seconds?: number
  /** True if a datagram was neither refused nor answered, and needs no response. */
  readonly isUnconfirmed?: boolean
  /** The network of the host that has sent them, such as `192.0.2.0/24`. Only set if no connection has opened. */
  readonly network?: string
  /** The real servers that have a result. */
  readonly servers: readonly DirectResult[]
}

export interface OwnEndpoint {
  readonly address: string
  readonly port: number
}
