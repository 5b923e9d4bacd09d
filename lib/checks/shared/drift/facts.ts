/** The two sides of a comparison of keepalived.conf with the IPVS table, and the repeated health checks. */

import type { RulesFile, RunningDaemon, TableService, Timeouts } from '@lvs/host/ipvs'
import type { HealthCheckResult } from '@lvs/host/keepalived'
import {
  type Diagnostic,
  type GlobalModel,
  isVaultStandby,
  type Origin,
  type SyncDaemon,
  type VirtualServer,
} from '@lvs/host/keepalived-conf'
import type { Failure, Outcome } from '@lvs/host/probes'
import type { PendingEdit } from '../loaded-config/pending-edit.ts'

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
  /** Set if the server fails the health check for a role, but neither its response nor --role-checks shows another role. */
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
  /** Set if the second test only read the table: a service that has accepted a connection gets no second one. */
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

/** What the IPVS table must contain, according to keepalived.conf or a rules file. */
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
  /** The format: that of /proc/net/ip_vs, of `ipvsadm -Sn` (`save`), or of `ipvsadm -Ln` (`list`). */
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
