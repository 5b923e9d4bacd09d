import type { Hook } from './ruleset.ts'

/**
 * A packet to follow through the rules. A missing field is unknown: a rule with a condition about it may match or not.
 */
export interface Packet {
  readonly family: 4 | 6
  /** `tcp`, `udp`, `sctp`, `ipencap`, `icmpv6`, `vrrp`, `ah`. */
  readonly protocol: string
  /**
   * The source address. undefined means any client: rules about single clients then match only some of these packets.
   * A network represents those of its hosts that no narrower rule names.
   */
  readonly source?: string
  /** Networks that the unknown source is not in. */
  readonly outside?: readonly string[]
  readonly address?: string
  /** Addresses that the unknown destination differs from. */
  readonly notTo?: ReadonlySet<string>
  /** Whether the address belongs to this host: `local`; otherwise `unicast` or `multicast`. */
  readonly place?: string
  readonly sourcePort?: number
  readonly port?: number
  /** The interfaces by which the packet may arrive (`in`) or leave (`out`). */
  readonly in?: readonly string[]
  readonly out?: readonly string[]
  /** The states that connection tracking may give it: `new`, `established`, `related`, `invalid`, `untracked`. */
  readonly states?: readonly string[]
  /** TCP flags that are set. */
  readonly flags?: readonly string[]
  /** The type of ICMP. */
  readonly type?: string
  /** The firewall mark; undefined if it is unknown. */
  readonly mark?: number
  /** The number of such packets per second. Most of them exceed a lower limit. */
  readonly rate?: number
  /** The bytes per second of such packets. */
  readonly bytes?: number
  /** The number of connections that its client has just opened (`own`), and that all clients have together (`all`). */
  readonly connections?: { readonly own: number; readonly all: number }
  /** Set if each rule that matches at random, such as `-m statistic`, matches this packet. */
  readonly isUnlucky?: true
  /** The sender is in no list that the check does not read, such as an ipset. */
  readonly isUnlisted?: true
  /** The packet has come out of a tunnel, but the response does not use one. */
  readonly isUnpacked?: boolean
  /** A rule of NAT has changed its destination. */
  readonly isRedirected?: true
  /** The length in bytes. */
  readonly length?: number
  /** The NAT tables do not see the packet. */
  readonly skipsNat?: boolean
  /** The packet also works with another source address, so SNAT and MASQUERADE let it pass. */
  readonly mayBeMasked?: boolean
}

/** True if the packet meets the rules of NAT. Only the first packet of a connection does. */
export function meetsNat({ states, skipsNat }: Packet): boolean {
  return !skipsNat && states?.every(state => state === 'new') === true
}

/** The hooks that a packet for this host passes, in their order. */
export const inboundHooks: readonly Hook[] = ['prerouting', 'input']

/** The hooks that a packet from this host passes, in their order. */
export const outboundHooks: readonly Hook[] = ['output', 'postrouting']

/** The properties of a packet that one director sends to another, such as an advert. */
export const betweenDirectors = { states: ['new'], mark: 0, skipsNat: true } as const

/**
 * Returns the states and flags that responses through NAT may have.
 * `conntrack` says whether netfilter tracks the connections of IPVS. If not, a SYN-ACK is invalid, and other responses are new.
 */
export function answersThroughNat(
  isTcp: boolean,
  conntrack: boolean | undefined,
): Pick<Packet, 'states' | 'flags'>[] {
  if (conntrack === undefined) return [{}]
  if (!isTcp) return [{ states: [conntrack ? 'established' : 'new'] }]
  if (conntrack) return [{ states: ['established'], flags: ['syn', 'ack'] }]
  return [
    { states: ['invalid'], flags: ['syn', 'ack'] },
    { states: ['new'], flags: ['ack'] },
  ]
}
