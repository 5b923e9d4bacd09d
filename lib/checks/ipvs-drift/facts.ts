import type { RunningDaemon, Timeouts } from '#parsers/ipvs/limits.ts'
import type { IpvsTrafficCounters } from '#parsers/ipvs/statistics.ts'
import type { TableService } from '#parsers/ipvs/table.ts'
import type { Diagnostic } from '#parsers/keepalived/diagnostic.ts'
import type { GlobalModel, Origin, SyncDaemon, VirtualServer } from '#parsers/keepalived/model.ts'
import { isVaultStandby } from '#parsers/role.ts'
import type { HealthCheckResult } from '#probe/host/health/verdict.ts'
import type { OtherIpvsOwner } from '#probe/host/ipvs-owners.ts'
import type { RulesFile } from '#probe/host/ipvs-rules.ts'
import type { KeepalivedManager } from '#probe/host/keepalived-manager.ts'
import type { Failure, Outcome } from '#probe/outcome.ts'
import type { PendingEdit } from '#shared/loaded-config/pending-edit.ts'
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

/** A repeated health check of a real server in one virtual server. */
export interface HealthFact {
  /** As formatService() writes it. */
  readonly service: string
  /** `192.0.2.11:80` */
  readonly server: string
  /** `HTTP_GET` */
  readonly check: string
  /** The port that the health check connects to, if it is not that of the real server. */
  readonly port?: number | undefined
  /** The host that the health check connects to, if it is not the real server (connect_ip): `192.0.2.66:8088`. */
  readonly elsewhere?: string
  /** Set if the path of the health check names a role, such as `/primary`. Vault has its own statuses for a standby. */
  readonly asksRole?: true | 'of Vault'
  readonly verdict: HealthCheckResult
  /** Set if the server fails the health check for a role, but neither it nor --role-checks says that it has another one. */
  readonly lacksOtherRole?: true | undefined
  /** Set if the real server does not respond, but its host answers ARP: something drops the packets. */
  readonly answersArp?: true
  readonly ignoresPing?: boolean
  /** Set if the host has passed another health check in this run. */
  readonly passesOthers?: true
  /** Set if new clients of the other director get responses from this host meanwhile. */
  readonly answersOthers?: true
  /**
   * The seconds after which a second test had the same result, although keepalived should have changed the table by then.
   * Absent if there was no second test.
   */
  readonly ignoredFor?: number
  /** Set if the second test only read the table, because the service has had its one connection. */
  readonly isOnce?: true
  /** Set if the result contradicts the table, but a second test needs a deadline of so many seconds. */
  readonly needs?: number
  /** Set if the real server has weight 0 or has left the table, but UDP flows still lead to it. */
  readonly hasFlows?: true
  /** A request like that of a client, which succeeds although the health check fails. */
  readonly client?: ClientFact
}

/** True if the server fails a health check for a role because it has another one. */
export function hasOtherRole(fact: Pick<HealthFact, 'asksRole' | 'verdict' | 'lacksOtherRole'>): boolean {
  const { asksRole, verdict, lacksOtherRole } = fact
  if (asksRole === undefined || lacksOtherRole || verdict.result !== 'failed') return false
  return asksRole === 'of Vault' ? isVaultStandby(verdict.status) : verdict.status !== undefined
}

/** The ways in which a health check can differ from the request of a client. */
export type CheckDifference =
  | 'address'
  | 'port'
  | 'ping'
  | 'source address'
  | 'TLS'
  | 'SNI'
  | 'Host name'
  | 'HTTP version'
  | 'path'
  | 'status'
  | 'digest'
  | 'timeout'

/** A request like that of a client, from the director to the address and the port of the service. */
export interface ClientFact {
  readonly differences: readonly CheckDifference[]
  readonly port: number
  /** Set if the request has only opened a connection. */
  readonly isConnectionOnly?: true
}

export interface ExpectedTableFacts {
  /** Where the virtual servers come from. Absent for keepalived.conf. */
  readonly origin?: Origin
  /** The id that lines with `@ID` were compared with, and whether there are such lines. */
  readonly configId: string
  readonly conditional: boolean
  /** Paths of the files that were read. */
  readonly files: readonly string[]
  readonly global: Pick<GlobalModel, 'nftablesIpvsStart' | 'netNamespace' | 'ipvsNamespace' | 'instance'>
  readonly timeouts?: GlobalModel['timeouts']
  readonly syncDaemon?: SyncDaemon
  readonly virtualServers: readonly VirtualServer[]
  /** SSL_GET sends the client certificate of the SSL block. */
  readonly hasClientCertificate?: true
  /** Only errors that may hide a virtual server or a real server. */
  readonly errors: readonly Diagnostic[]
  /** The stored file with the entries that earlier runs have seen in the table. */
  readonly history?: string | undefined
  /** A change that keepalived has not loaded. The other facts are those from before it. */
  readonly edit?: PendingEdit
  /** The rules file of the boot. Only if it has problems, or if the check cannot read it. */
  readonly faultyRules?: Outcome<Pick<RulesFile, 'path' | 'problems' | 'losesService'>>
}

export interface TableFacts {
  /** Where the table was read: `/proc/30/net/ip_vs`, `ipvsadm -Sn`, or the path of a file. */
  readonly from: string
  readonly source: 'proc' | 'save' | 'list'
  /** Persistence timeouts are jiffies in `proc`, otherwise seconds. */
  readonly services: readonly TableService[]
  /** Jiffies a second of this kernel, if that is known. */
  readonly hz?: number
  /** The process of keepalived in whose network namespace the table was read. */
  readonly pid?: number
  /** The command prefix that runs ipvsadm in this network namespace. None for the namespace of the check. */
  readonly enter?: readonly string[]
  /** The table was read from a file that somebody saved. */
  readonly saved?: true
  /** The kernel has no IPVS table, because ip_vs is not loaded. */
  readonly noModule?: true
  /** The timeouts and the sync daemons are only read if keepalived.conf sets them. */
  readonly timeouts?: Timeouts
  readonly daemons?: readonly RunningDaemon[]
  /** Why ipvsadm has not shown the settings that /proc lacks. Absent if the check has not run it. */
  readonly unread?: Failure
}

/** The subject of a gap that a snapshot of the whole cluster omits, because it has the result of check_lvs_director. */
export const syncDaemonGap = 'the options of the sync daemon'
