/**
 * The types of the evidence: what the sources of one snapshot have shown about the services, websites and servers.
 * It contains no verdict.
 */

import type { SourceReport } from '@lvs/balancers/pools'
import type { Service } from '../parts.ts'
import type { ClientRates } from './client-rates.ts'

/** Where an entry comes from. `our request` is a test request. */
export type EvidenceSource = 'our request' | 'real clients' | 'health check' | 'kernel'

/** Why a source shows nothing. */
export type NoEvidenceReason =
  | 'not asked'
  | 'no result'
  | 'needs no answer'
  | 'never worked' // the website may refuse the monitoring host on purpose
  | 'refused' // a page that has worked answers the test request with 4xx, perhaps on purpose
  | 'no visitors' // too few in the last seconds to tell them from test requests
  | 'clients stopped' // their work may be done, but a fault in front of the logs looks the same
  | 'some fail' // too few for a proof, or only with 4xx
  | 'source failed'
  | 'expired' // it is too old, or from before a reload or a failover

/** What an entry covers, which limits what it proves. */
export interface Coverage {
  /** `VIP`: the path of the clients. `direct`: the own address of a director or a server. */
  readonly path: 'VIP' | 'direct'
  /** The director that has handled the requests, if that is known. */
  readonly director?: string | undefined
  readonly layer: 'ping' | 'connection' | 'certificate' | 'answer'
  /** The path of the test request to a website. */
  readonly page?: string | undefined
  /** The name of a pool, or the key of a virtual server. */
  readonly pool?: string | undefined
}

/** What one source has shown about one subject. An old entry has the result `unknown`, so no reader compares times. */
export interface EvidenceEntry {
  readonly source: EvidenceSource
  readonly result: 'works' | 'fails' | 'unknown'
  readonly reason?: NoEvidenceReason | undefined
  /** What the source has reported, such as `status 401`. */
  readonly detail?: string | undefined
  /** The source of a host that has failed. */
  readonly failure?: HostSource
  /** Milliseconds since the epoch. */
  readonly time: number
  readonly covers: Coverage
  /** Only real clients have these numbers. */
  readonly counts?: { readonly requests: number; readonly failed: number; readonly seconds: number }
}

/** A permanent data source of one host, such as its agent or a log. */
export interface HostSource extends SourceReport {
  readonly host: string
  /** A rule reports its failure at once, so its loss needs no second alarm. */
  readonly hasOwnAlarm?: true
}

/** The entries about each service, website, VIP and server. */
export interface Evidence extends ClientRates {
  /**
   * The data sources of all hosts.
   * An absent source is not a lost one: its agent may be silent or old, and its program may be stopped.
   */
  readonly sources: readonly HostSource[]
  /** Returns the entries of a service, by its key as formatService() writes it. */
  readonly ofService: (key: string) => readonly EvidenceEntry[]
  readonly ofWebsite: (name: string) => readonly EvidenceEntry[]
  readonly ofVip: (address: string) => readonly EvidenceEntry[]
  /** Returns a past failover like the next one; undefined if no run has seen the VIP of this service move in that direction. */
  readonly ofFailover: (service: Service, next: PossibleFailover) => PastFailover | undefined
  readonly websites: EntriesByName
  /**
   * Returns the traffic of a service to which the monitoring host gets no connection. Its `detail` is the network of that host.
   * It omits traffic that may have come through another service.
   */
  readonly ofOtherNetworks: (key: string) => readonly EvidenceEntry[]
  /** Returns the entries of the real servers and backends, as each director sees them. */
  readonly listServers: () => EntriesByName
}

/** A failover that may happen. */
export interface PossibleFailover {
  readonly from: string
  readonly to: string
  /** `stop` (of keepalived), `death` (of the host), or a failing tracker such as `interface eth0`. */
  readonly event: string
  readonly vips: ReadonlySet<string>
}

/** A failover that has happened. */
export interface PastFailover {
  readonly time: number
  /** Why it proves nothing: `it is more than 90 days old`. */
  readonly flaw: string | undefined
}

/** The entries of some subjects, by their names. */
export type EntriesByName = ReadonlyMap<string, readonly EvidenceEntry[]>

export interface KeyedEntry {
  readonly key: string
  readonly entry: EvidenceEntry
}

export function toResult(
  works: boolean | undefined,
  reason: NoEvidenceReason,
): Pick<EvidenceEntry, 'result' | 'reason'> {
  return works === undefined ? { result: 'unknown', reason } : { result: works ? 'works' : 'fails' }
}

/** True if real clients may get errors that no alarm shows. Connections do not count, because scanners leave failed ones. */
export function isSuspicious({ source, result, reason, covers }: EvidenceEntry): boolean {
  const isCalm: boolean = result === 'works' || reason === 'no visitors' || reason === 'no result'
  return source === 'real clients' && covers.layer === 'answer' && !isCalm
}
