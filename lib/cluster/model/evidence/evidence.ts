/** Evidence is what the sources of one snapshot have shown about the services, websites and servers. It contains no opinion. */

import type { SourceReport } from '../../../balancers/source.ts'

export type EvidenceSource = 'our request' | 'real clients' | 'health check' | 'kernel'

/** A Reason says why a source shows nothing. */
export type Reason = 'not asked' | 'no result' | 'needs no answer' | 'no visitors' | 'expired'

/** Coverage limits what an entry proves. */
export interface Coverage {
  /** `VIP`: the path of the clients. `direct`: the own address of a director or a server. */
  readonly path: 'VIP' | 'direct'
  /** The director that has handled the requests, if that is known. */
  readonly director?: string | undefined
  readonly layer: 'ping' | 'connection' | 'certificate' | 'answer'
}

/** An Entry is what one source has shown about one subject. An old entry has the result `unknown`, so no reader compares times. */
export interface Entry {
  readonly source: EvidenceSource
  readonly result: 'works' | 'fails' | 'unknown'
  readonly reason?: Reason | undefined
  /** Milliseconds since the epoch. */
  readonly time: number
  readonly covers: Coverage
  /** Only real clients have these numbers. */
  readonly counts?: { readonly requests: number; readonly failed: number; readonly seconds: number }
}

/** A HostSource is a lasting source of one host. */
export interface HostSource extends SourceReport {
  readonly host: string
  /** A rule reports its failure at once, so its loss needs no second alarm. */
  readonly hasOwnAlarm?: true
}

/** Evidence has one record for each subject. */
export interface Evidence {
  /** An absent source is not a lost one: its agent may be silent or old, and its program may be stopped. */
  readonly sources: readonly HostSource[]
  /** @param key as formatService() writes it */
  readonly ofService: (key: string) => readonly Entry[]
  readonly ofWebsite: (name: string) => readonly Entry[]
  readonly ofVip: (address: string) => readonly Entry[]
}
