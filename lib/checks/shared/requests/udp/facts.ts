import type { Timed } from '@lvs/host/requests'
import type { Range } from '@lvs/plugin'
import type { ServiceAttempt, ServiceFacts } from '../facts.ts'

/** One UDP request from one source port, with all its retransmissions. */
export interface DatagramAttempt extends ServiceAttempt, Partial<Timed> {
  /** The sender, such as `192.0.2.11:53`, if it differs from the address or port that the request was sent to. */
  readonly answeredFrom?: string
  /** The number of datagrams that were lost before the one that got the response. */
  readonly lost?: number
}

export interface UdpAttempt extends DatagramAttempt {
  /** The beginning of the response, in hexadecimal. Absent if it must not be shown. */
  readonly received?: string
  readonly bytes?: number
  /** For each text of -e, in their order: whether the response contains it. */
  readonly found?: readonly boolean[]
  /** True if the response contains the bytes of --expect-hex or require_reply. */
  readonly hasPattern?: boolean
}

export interface UdpFacts extends ServiceFacts<UdpAttempt> {
  /** What a UDP_CHECK expects, if the user expects nothing. Its bytes may be a secret, so they are not here. */
  readonly healthCheck?: { readonly needsReply: boolean; readonly size?: Range }
}
