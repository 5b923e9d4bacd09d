import type { Failure } from '@lvs/host/probes'
import type { DnsQuestion, DnsResponse } from '@lvs/host/requests'
import type { ServiceFacts } from '../facts.ts'
import type { DatagramAttempt } from '../udp/facts.ts'

/** A response, compared with -a. */
export interface DnsAnswer extends Omit<DnsResponse, 'records'> {
  /** The data of the first records, shortened. */
  readonly shown: readonly string[]
  readonly records: number
  /** True if all records are aliases, although the question is for another type. */
  readonly isOnlyAlias?: true
  /** For each value of -a, in their order: whether a record has it. */
  readonly found: readonly boolean[]
  /** The first record of the queried type that has none of the values of -a. */
  readonly unexpected?: string
}

export interface DnsAttempt extends DatagramAttempt {
  readonly answer?: DnsAnswer
  /** The failure of the retry over TCP, after a truncated response over UDP. */
  readonly tcpTrouble?: Failure
}

/** The facts of a DNS check. With `--transport both`, they are those of UDP, and `overTcp` has those of TCP. */
export interface DnsFacts extends ServiceFacts<DnsAttempt> {
  readonly question?: DnsQuestion
  readonly overTcp?: ServiceFacts<DnsAttempt>
}
