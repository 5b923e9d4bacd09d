import type { Range } from '@lvs/plugin'
import type { Timed } from '#probe/net/connection-facts.ts'
import type { Conversation, ServiceFacts } from '../facts.ts'

/** One request from one source port, with all its repetitions. */
export interface DatagramAttempt extends Conversation, Partial<Timed> {
  /** `192.0.2.11:53`, if the answer came from another address or port than the one that was asked. */
  readonly answeredFrom?: string
  /** So many datagrams were lost before the one that got the answer. */
  readonly lost?: number
}

export interface UdpAttempt extends DatagramAttempt {
  /** The beginning of the answer, in hexadecimal. Absent if it must not be shown. */
  readonly received?: string
  readonly bytes?: number
  /** Which texts of -e the answer contains, in their order. */
  readonly found?: readonly boolean[]
  /** The answer contains the bytes of --expect-hex or require_reply. */
  readonly hasPattern?: boolean
}

export interface UdpFacts extends ServiceFacts<UdpAttempt> {
  /** What a UDP_CHECK expects, if the user expects nothing. Its bytes may be a secret, so they are not here. */
  readonly healthCheck?: { readonly needsReply: boolean; readonly size?: Range }
}
