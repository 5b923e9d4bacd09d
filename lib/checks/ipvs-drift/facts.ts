import type { IpvsTrafficCounters, OtherIpvsOwner } from '@lvs/host/ipvs'
import type { KeepalivedManager } from '@lvs/host/keepalived'
import type { Outcome } from '@lvs/host/probes'
import type { ExpectedTableFacts, HealthFact, TableFacts } from '#shared/drift/facts.ts'
import type { TakeoverEvidence } from '#shared/takeover/facts.ts'

/** What check_ipvs_drift has read, as plain JSON without passwords and scripts. So the facts of an incident can become a test. */
export interface DriftFacts {
  /** The path of keepalived.conf, or of the rules file. */
  readonly config: string
  /** undefined for a plain keepalived.service. */
  readonly manager?: KeepalivedManager
  readonly expected: Outcome<ExpectedTableFacts>
  /** If the configuration cannot be read, the table is not read: then this is the same failure. */
  readonly table: Outcome<TableFacts>
  /** Addresses of this host, if a virtual server has ha_suspend. */
  readonly addresses?: Outcome<readonly string[]>
  /** Set if the table is empty, but this host is a standby whose notify script may fill it. */
  readonly takeover?: TakeoverEvidence
  /** The health checks that this check has run itself. */
  readonly health?: readonly HealthFact[]
  /** Another program that manages the table. Only if the table has virtual servers that are not configured. */
  readonly otherOwner?: OtherIpvsOwner
  /** How the connections are spread. Only if a real server has nearly all of them, or weight 0 as configured. */
  readonly shares?: ShareFacts
  /** The traffic counters. Only with --counters, or with a lower threshold for connections. */
  readonly load?: LoadFacts
}

export interface LoadFacts {
  /** The counters of the whole of IPVS, if the check selects no virtual servers. */
  readonly total?: IpvsTrafficCounters
  readonly counters?: readonly CounterFact[]
  /** The virtual servers whose clients go to another director, as formatService() writes them. */
  readonly standby?: Outcome<readonly string[]>
}

export interface CounterFact {
  /** As formatService() writes it. */
  readonly service: string
  readonly traffic: IpvsTrafficCounters
  /** By `192.0.2.11:80`. */
  readonly servers: Readonly<Record<string, IpvsTrafficCounters>>
}

export interface ShareFacts {
  /** The time since the last change of each file that gives a real server weight 0. */
  readonly fileAges: readonly { readonly path: string; readonly seconds: number }[]
  readonly observed: readonly ShareFact[]
}

/** The connections of a virtual server in which one real server has nearly all of them. */
export interface ShareFact {
  /** As formatService() writes it. */
  readonly service: string
  /** The connections that have begun while the check waited. */
  readonly fresh?: { readonly toBusy: number; readonly toOthers: number }
  /** With persistence, all addresses of one network count as one client. */
  readonly clients?: { readonly addresses: number; readonly networks: number }
}

/** The subject of a gap that a snapshot of the whole cluster omits, because it has the result of check_lvs_director. */
export const syncDaemonGap = 'the options of the sync daemon'
