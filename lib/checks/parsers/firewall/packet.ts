import type { Hook } from './ruleset.ts'

/**
 * A packet to follow through the rules. A missing field is unknown: a rule with a condition about it may match or not.
 */
export interface Packet {
  readonly family: 4 | 6
  /** `tcp`, `udp`, `sctp`, `ipencap`, `icmpv6`, `vrrp`, `ah`. */
  readonly protocol: string
  /**
   * undefined: any client. Rules about single clients then match only some of these packets. A network stands for those of
   * its hosts that no narrower rule names.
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
  /** The interfaces by which it may arrive, or leave. */
  readonly in?: readonly string[]
  readonly out?: readonly string[]
  /** What connection tracking may say of it: `new`, `established`, `related`, `invalid`, `untracked`. */
  readonly states?: readonly string[]
  /** TCP flags that are set. */
  readonly flags?: readonly string[]
  /** The type of ICMP. */
  readonly type?: string
  /** undefined: unknown. */
  readonly mark?: number
  /** So many packets like this one arrive in a second: most of them exceed a lower limit. */
  readonly rate?: number
  /** So many bytes like these arrive in a second. */
  readonly bytes?: number
  /** Its client has just opened so many connections, and all clients together have so many. */
  readonly connections?: { readonly own: number; readonly all: number }
  /** Rules that match by chance match this one. */
  readonly isUnlucky?: true
  /** It has come out of a tunnel, but the answer does not use one. */
  readonly isUnpacked?: boolean
  /** A rule of NAT has changed its destination. */
  readonly isRedirected?: true
  /** Bytes. */
  readonly length?: number
  /** The tables of NAT do not see it. */
  readonly skipsNat?: boolean
  /** It also works with another source address, so SNAT and MASQUERADE let it pass. */
  readonly mayBeMasked?: boolean
}

/** Only the first packet of a connection meets the rules of NAT. */
export function meetsNat({ states, skipsNat }: Packet): boolean {
  return !skipsNat && states?.every(state => state === 'new') === true
}

export const into: readonly Hook[] = ['prerouting', 'input']

export const out: readonly Hook[] = ['output', 'postrouting']

export const betweenDirectors = { states: ['new'], mark: 0, skipsNat: true } as const

/** An answer without a known connection is invalid if it confirms one, and new otherwise. */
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
