import type { Unstarted } from '#probe/host/systemd.ts'
export interface SenderFacts {
  readonly instance: string
  readonly address: string
  /** It has the VIPs of the instance, although this host has them too; undefined if the check could not find out. */
  readonly hasVips: boolean | undefined
  /** It does not have the VIPs, and multicast packets arrive, probably adverts; undefined if the check could not find out. */
  readonly sends?: boolean
}

/** A VIP that is not on this host. */
export interface VipElsewhere {
  readonly address: string
  /** `nobody`: another host of its network has looked for it in vain. `unknown`: the answers do not show it. */
  readonly answeredBy: 'another host' | 'nobody' | 'unknown'
}

/** A program that a failed script looks for, and that does not run. */
export interface StoppedProgram {
  readonly script: string
  readonly program: string
  /** systemd has a service with its name. */
  readonly hasUnit: boolean
  readonly unstarted?: Unstarted
}

/** An instance without a socket for adverts. */
export interface StuckInstance {
  readonly instance: string
  /** The interface that was deleted. */
  readonly device: string
  /** Milliseconds since the epoch. */
  readonly deleted?: number
}

/** The VIPs of a director without VRRP. It needs each of them all the time. */
export interface OwnVips {
  /** This host accepts packets for them: they are on any interface, or a local route covers them. */
  readonly held: readonly string[]
  readonly missing: readonly MissingVip[]
  /** keepalived runs a script when a virtual server gains or loses its quorum. Such scripts often add and remove the VIP. */
  readonly hasQuorumScript?: true
}

export interface MissingVip {
  readonly address: string
  /** The interface in its network; undefined if a router is in between. */
  readonly link?: string
}
