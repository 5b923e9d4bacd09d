import type { DnsQuestion, DnsResponse } from '#parsers/dns/message.ts'
import type { Failure } from '#probe/outcome.ts'
import type { ServiceFacts } from '../facts.ts'
import type { DatagramAttempt } from '../udp/facts.ts'

/** A response, compared with -a. */
export interface DnsAnswer extends Omit<DnsResponse, 'records'> {
  /** The data of the first records, shortened. */
  readonly shown: readonly string[]
  readonly records: number
  /** All records are aliases, although the question is for another type. */
  readonly isOnlyAlias?: true
  /** Which values of -a a record has, in their order. */
  readonly found: readonly boolean[]
  /** The first record of the asked type that has none of them. */
  readonly unexpected?: string
}

export interface DnsAttempt extends DatagramAttempt {
  readonly answer?: DnsAnswer
  /** The answer over UDP was truncated, and TCP failed like this. */
  readonly tcpTrouble?: Failure
}

/** With `--transport both`, the facts themselves are those of UDP. */
export interface DnsFacts extends ServiceFacts<DnsAttempt> {
  readonly question?: DnsQuestion
  readonly overTcp?: ServiceFacts<DnsAttempt>
}
