import type { BootStartBlocker } from '@lvs/host/system'
/** What this director has found out about another host that may send adverts for one of its instances. */
export interface SenderFacts {
  readonly instance: string
  readonly address: string
  /** The sender has the VIPs of the instance, although this host has them too; undefined if the check could not find out. */
  readonly hasVips: boolean | undefined
  /**
   * The sender does not have the VIPs, and multicast packets arrive, probably adverts; undefined if the check could not find
   * out.
   */
  readonly sends?: boolean
}

/** A VIP that is not on this host. */
export interface VipElsewhere {
  readonly address: string
  /** `nobody`: another host of its network has looked for the VIP in vain. `unknown`: the responses allow no conclusion. */
  readonly answeredBy: 'another host' | 'nobody' | 'unknown'
}

/** A program that a failed script looks for, and that does not run. */
export interface StoppedProgram {
  readonly script: string
  readonly program: string
  /** systemd has a service with its name. */
  readonly hasUnit: boolean
  /** Why systemd does not start that service at boot. */
  readonly unstarted?: BootStartBlocker
}

/** An instance without a socket for adverts. */
export interface StuckInstance {
  readonly instance: string
  /** The interface that was deleted. */
  readonly device: string
  /** Milliseconds since the epoch. */
  readonly deleted?: number
}

/** The VIPs of a director without VRRP. Such a director needs all of them all the time. */
export interface OwnVips {
  /** The VIPs for which this host accepts packets: they are on any interface, or a local route covers them. */
  readonly held: readonly string[]
  readonly missing: readonly MissingVip[]
  /** keepalived runs a script when a virtual server gains or loses its quorum. Such scripts often add and remove the VIP. */
  readonly hasQuorumScript?: true
}

export interface MissingVip {
  readonly address: string
  /** The interface in the network of the VIP; undefined if a router is in between. */
  readonly link?: string
}
