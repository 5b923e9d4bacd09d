import type { InterfaceSetting, Neighbour, Route } from '@lvs/host/network'
import type { Outcome } from '@lvs/host/probes'
import type { SlowLink } from '#shared/kernel/facts.ts'

/** The facts about the path of packets through this host, between the directors and the clients. Plain JSON. */
export interface ClientPathFacts {
  readonly ways: readonly ClientPath[]
  /** Interfaces to the directors by which responses to other networks do not leave. */
  readonly beyond: readonly DefaultRouteMismatch[]
  /** The connection tracking table, if it is more than half full. */
  readonly conntrack?: { readonly count: number; readonly max: number }
  /** Counters of the kernel that rose between two snapshots. Missing if there was no reason for a second snapshot. */
  readonly rises?: Readonly<Record<string, number>>
  /** Interfaces to the directors that lose or delay packets. */
  readonly slow?: readonly SlowLink[]
  /** Processes of the service that use nearly all file descriptors they may have. */
  readonly files?: readonly OpenFiles[]
  /** The processes behind the ports. Missing if proxies of a director serve them all, or if this user cannot see them. */
  readonly listeners?: readonly ListeningProcess[]
  /** Why this host has no IPv6, although services need it. */
  readonly ipv6?: Ipv6Facts
  /** Behind NAT: permanent neighbour entries. */
  readonly pinned?: readonly Neighbour[]
  readonly lost?: LostAnswers
  /** How many routers packets of this host may pass, if it is too few (net.ipv4.ip_default_ttl). */
  readonly ttl?: number
}

/** Connections that the kernel dropped during the check, because nobody answers ARP for the next hop of the response. */
export interface LostAnswers {
  readonly neighbour: string
  readonly link: string
  readonly connections: number
}

export interface ListeningProcess {
  readonly port: number
  readonly pid: number
  readonly name: string
  readonly unit?: string | undefined
}

export interface OpenFiles {
  readonly pid: number
  readonly name: string
  readonly open: number
  readonly most: number
}

/** How packets of one client arrive here, and how the responses leave. */
export interface ClientPath {
  readonly client: string
  /** The client is known from its connections. Otherwise its address represents others on the same path. */
  readonly isKnown: boolean
  /**
   * The port of a connection that has remained half open: the response does not reach the client, or its reply does not
   * reach this host.
   */
  readonly waitsFor?: number
  /** All earlier clients of `served` have several such connections. */
  readonly allWait?: true
  /** Responses must return through the director. */
  readonly isBehindNat?: true
  /** The address of this host that the client uses. */
  readonly served: string
  /** The interface to the directors, on which the packets of the client arrive. */
  readonly link: string
  /** The client is in a network of this interface. */
  readonly isNear: boolean
  /** The packets of the client arrive through a tunnel. */
  readonly isTunnelled?: true
  /** The entry of the main routing table that covers the client, if it does not lead to `link`: `192.0.2.100/32`. */
  readonly special?: string
  /** The number of known clients on this path. `all` counts all known clients of `served`. */
  readonly clients: number
  readonly all: number
  /** What the kernel does with the packets of the client. Only queried if a setting may drop them. */
  readonly arrival?: Outcome<Route>
  readonly rpFilter?: InterfaceSetting
  /** `link` belongs to this VRF. */
  readonly vrf?: string
  readonly answer: Outcome<Route>
  /** The state of the next hop of the response in the neighbour table. `PERMANENT`: it does not answer ping either. */
  readonly nextHop?: string
  /** The response leaves by an interface without a link, or by one that leads nowhere. */
  readonly isDead?: true
}

/** An interface to the directors that the default route does not use, so clients of other networks may get no response. */
export interface DefaultRouteMismatch {
  readonly family: 4 | 6
  readonly link: string
  /** The interface of the default route; undefined if there is no default route. */
  readonly leaves?: string
  readonly rpFilter?: InterfaceSetting
}

export interface Ipv6Facts {
  /** The VIPs that need IPv6. */
  readonly vips: readonly string[]
  /** disable_ipv6 of lo and of the interfaces to the directors; undefined if an interface has no IPv6 at all. */
  readonly disabled: Readonly<Record<string, number | undefined>>
  /** Interfaces to the directors with an MTU below 1280. */
  readonly narrow: Readonly<Record<string, number>>
  /** IPv6 is on, but these interfaces to the directors have no IPv6 address. */
  readonly lacking?: readonly string[]
}

/** Counts the connections that a listening socket has dropped although its queues had room, as for lack of a return route. */
export function countRefused(rises: Readonly<Record<string, number>>): number {
  return (rises.ListenDrops ?? 0) - (rises.ListenOverflows ?? 0) - (rises.TCPReqQFullDrop ?? 0)
}
