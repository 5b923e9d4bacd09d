import { isInSubnet } from '@lvs/host/addresses'
import type { IpvsLimits } from '@lvs/host/ipvs'
import type { Method } from '@lvs/host/keepalived-conf'
import type { MatchedRoute, Neighbour, Route } from '@lvs/host/network'
import type { Outcome } from '@lvs/host/probes'
import type { SlowLink } from '#shared/kernel/facts.ts'

/** Facts about the path of a packet through this director: from the client to the real server, and what comes back. */
export interface DirectorPathFacts {
  /** How many clients get responses. Only if this host has VIPs. */
  readonly answers?: Outcome<readonly VirtualAnswers[]>
  /** Only if real servers without a working health check have clients that may fail. */
  readonly dead?: readonly DeadServer[]
  readonly late?: LatePackets
  /** The routes to some of the real servers that packets may not reach. */
  readonly ways?: readonly ServerPathFacts[]
  /** Pings to real servers, if some of them got lost. */
  readonly losses?: readonly PingLoss[]
  readonly cables?: readonly PingedServer[]
  /** Interfaces to clients and real servers that lose or delay packets. */
  readonly slow?: readonly SlowLink[]
  /** Interfaces on which nothing arrives. */
  readonly silentLinks?: readonly string[]
  /** Another host that answers ARP for an address of this one. */
  readonly twin?: { readonly address: string; readonly mac: string }
  /** VIPs without their local route. */
  readonly unrouted?: readonly { readonly address: string; readonly interface: string | undefined }[]
  readonly wayBack?: AnswerLoss
  /** The packets that were rejected as too large. Only if this host has sent ICMP errors lately. */
  readonly rejections?: readonly MtuRejections[]
  readonly settings?: PathSettings
  /** The settings that ipvsadm shows. Only if the check may read more than other users. */
  readonly limits?: IpvsLimits
  readonly reversePath?: ReversePathLoss
  /** The virtual servers that may be full. Only if a real server has a uthreshold. */
  readonly full?: readonly FullService[]
}

/** What is known about a real server at or above its lower threshold, from the least evidence to the most. */
export const fullStates = ['unknown', 'full earlier', 'full'] as const

export interface FullServer {
  /** `192.0.2.21:80` */
  readonly name: string
  /** The active and inactive connections: the kernel counts both. */
  readonly connections: number
  readonly upper: number
  /** The lower threshold. A full server gets clients again with fewer connections than this. */
  readonly lower: number
  readonly state: (typeof fullStates)[number]
}

/** A virtual server, with the real server that decides whether it refuses clients. */
export interface FullService extends FullServer {
  /** As formatService() writes it. */
  readonly key: string
  /** Absent for a firewall mark. */
  readonly vip?: string | undefined
  /** True if the scheduler does not skip a full real server. */
  readonly isHashed: boolean
}

/** The minimum number of unanswered connections for a problem. Fewer may be by chance. */
export const minUnanswered = 3
/** The lower minimum if a control rules out chance: for example, other real servers have answered the same clients meanwhile. */
export const minUnansweredWithControl = 2

/** The connections of clients to one virtual server. */
export interface VirtualAnswers {
  /** `192.0.2.10:80` */
  readonly virtual: string
  /** The number of clients that had a response before, but get none any more. 0 shortly after the last response. */
  readonly regulars: number
  /** One such client, even if `regulars` is 0. */
  readonly regular?: string
  /** The forwarding method of IPVS. */
  readonly method?: string
  /** True if all of `servers` are behind NAT. That is also known with a firewall mark. */
  readonly usesNat?: boolean
  /** How many of the `regulars` other virtual servers answer at the same time. */
  readonly answeredElsewhere: number
  /** Connections of which IPVS got only the first and the last packet. */
  readonly cut: number
  readonly servers: readonly ServerAnswers[]
  /** The number of clients without a response, whether they had one before or not. */
  readonly clients?: number
  /** One of the `clients`. */
  readonly waiting?: string
  /** How many of the `clients` have completed a handshake with any virtual server. A forged address cannot. */
  readonly provenClients?: number
  /** True if the connection list contains no answered connection. */
  readonly isNeverAnswered?: boolean
  /** Only if the check has read the connections twice. */
  readonly retries?: SynRetries
  /** With NAT: true if the kernel has counted packets to the real servers, but none from them. */
  readonly isOneWay?: boolean
}

/** Packets for foreign addresses that this director has been dropping since it gave up these VIPs. */
export interface LatePackets {
  readonly vips: readonly string[]
  readonly perSecond: number
}

/** A real server that gets clients, although this director cannot connect to it either. */
export interface DeadServer {
  /** As formatService() writes it. */
  readonly service: string
  /** What its clients connect to: `192.0.2.10:80`. */
  readonly virtual: string
  readonly address: string
  readonly port: number
  readonly weight: number
  /** The failed TCP connections, or all UDP flows. */
  readonly connections: number
  readonly failure: 'refused' | 'unreachable' | 'timeout'
}

/** The half-open connections that got a packet between two readings. A client repeats its SYN, but a scan or a flood does not. */
export interface SynRetries {
  readonly connections: number
  /** How many of them existed at the first reading. */
  readonly repeated: number
  /** How many of those are from clients that other virtual servers answer. */
  readonly witnessed: number
}

/** A path whose MTU is too small for the largest packets. */
export interface Bottleneck {
  /** The direction. Requests go to real servers. Responses only pass the director with NAT. */
  readonly of: 'requests' | 'answers'
  /** The address family of the clients. */
  readonly family: 4 | 6
  /** The real server or the client at the end of the path. */
  readonly address: string
  readonly link: string
  /** Bytes. With a tunnel, that is what remains beside the header of IP in IP. */
  readonly mtu: number
  readonly setBy: 'tunnel' | 'route' | 'link'
  /** The virtual servers that use it, by formatService(). */
  readonly services: readonly string[]
}

/** What the kernel has counted at a bottleneck while the check has watched it. */
export interface MtuRejections extends Bottleneck {
  readonly seconds: number
  /** All ICMP errors that may be about a large packet. */
  readonly errors: number
  /** The errors that are about a large packet, and whose senders had the time to send smaller ones. */
  readonly rejected: number
  /** The bytes of all packets that have passed. */
  readonly passed: number
}

/** The minimum number of rejected packets for a problem. Fewer may be by chance. */
export const minRejectedPackets = 5

/**
 * True if most ICMP errors are about large packets, and their senders do not send smaller ones.
 * A sender that gets the error sends the same bytes again, so at least as many bytes would pass. 0.75 leaves a margin.
 */
export function isNotResent({ errors, rejected, passed, mtu }: MtuRejections): boolean {
  return rejected > errors / 2 && passed < 0.75 * rejected * mtu
}

/** The connections of the clients of one virtual server to one real server. */
export interface ServerAnswers {
  readonly address: string
  /** Its port in the table. With NAT, it may differ from that of the VIP. */
  readonly port?: number | undefined
  /** The connections of the last half minute without a response for three seconds, all later than the last one with a response. */
  readonly unanswered: number
  /** How many of them are from clients to whom other real servers of this virtual server answer at the same time. */
  readonly witnessed: number
  /** The number of clients of the `unanswered` connections. */
  readonly clients: number
  /** The connections that are like `unanswered`, but may still get a response. */
  readonly pending: number
  /** Clients with an answer in the last minute. */
  readonly answeredClients: number
  /** Clients without an answer in the last minute, whenever the last answer was. */
  readonly lostClients: number
}

/** What the kernel does with packets to a real server. */
export interface ServerPathFacts {
  readonly address: string
  /** True if the real server gets clients: its weight in the IPVS table is above 0. */
  readonly isUsed: boolean
  readonly route: Outcome<Route>
  /** The entry of the main routing table that decides the route: `192.0.2.22/32`; undefined if another table does. */
  readonly entry?: string
  /** The interface whose network contains it; undefined if it is behind a router. */
  readonly network?: {
    readonly interface: string
    readonly isRunning: boolean
    /** True if the interface sends no ARP requests, although it could. */
    readonly isWithoutArp: boolean
  }
  readonly neighbour?: Neighbour
  /** True if the real server answers ping. Only tested if the neighbour entry is permanent. */
  readonly isAlive?: boolean
  /** This host has the address too, but not as its own one. */
  readonly isHere?: true
  /** Real servers with the same route that fail too, but which the check has not examined. */
  readonly alike?: readonly string[]
}

/** Settings of the kernel with which a packet gets lost. Each is undefined if it does not matter here, or is unknown. */
export interface PathSettings {
  /** net.ipv4.vs.drop_packet: 3 drops new connections all the time, 2 while the memory is low. */
  readonly dropPacket?: number
  /** net.ipv4.vs.am_droprate: with 3, one of so many is dropped. */
  readonly dropRate?: number
  /** net.ipv4.vs.drop_entry: 3 forgets connections that have just begun all the time, 2 while the memory is low. */
  readonly dropEntry?: number
  /** net.ipv4.vs.backup_only: IPVS forwards nothing while the sync daemon runs as backup. */
  readonly backupOnly?: number
  /** arp_ignore of the interfaces of instances, if it is not 0. */
  readonly arpIgnore?: readonly { readonly interface: string; readonly value: number }[]
  /** net.ipv4.icmp_echo_ignore_all */
  readonly ignoresPings?: boolean
  /** The number of ports that this host may use for its own connections. */
  readonly localPorts?: number
  /** How many more there would be without net.ipv4.ip_local_reserved_ports. */
  readonly reservedPorts?: number
  /** Interfaces to real servers behind NAT that forward packets, and those that do not. */
  readonly forwarding?: readonly string[]
  readonly notForwarding?: readonly string[]
}

/** Packets of clients that rp_filter drops. */
export interface ReversePathLoss {
  /** The interface on which the packets arrive. */
  readonly interface: string
  /** The route to these clients. */
  readonly network: string
  /** The interface of that route. */
  readonly via: string
  /** The number of packets in a second. 0 if no client has sent any, but one is known to be there. */
  readonly dropped: number
  /** If the default route uses `interface`: all networks behind other interfaces. The senders may be in any of them. */
  readonly networks?: readonly string[]
  /** Set if nothing shows that clients are among the senders. The kernel has one counter for all of them. */
  readonly isDoubtful?: true
}

export interface PingLoss {
  readonly address: string
  readonly sent: number
  readonly received: number
}

/** What pings of full size show about the path to a real server that answers. */
export interface PingedServer {
  readonly address: string
  /** The interface that leads there, and its MTU. */
  readonly link: string
  readonly mtu: number
  /** Set if the real server is behind a router, so that the check measures neither loss nor delay. */
  readonly isRouted?: true
  /** Small pings arrive, but none of full size. */
  readonly losesLarge?: true
  /** Those of 1280 bytes get lost too. */
  readonly losesMedium?: true
  /** The time of the fastest answer, if all are slow. */
  readonly delayMs?: number
  readonly loss?: Omit<PingLoss, 'address'>
}

/** Where the responses of a real server behind NAT get lost. */
export interface AnswerLoss {
  readonly client: string
  readonly server: string
  /** The interface on which they should arrive. */
  readonly link: string
  readonly end: 'same network' | 'dropped' | 'nobody'
  /** The router or interface where nobody receives them. */
  readonly via?: string
}

/** A real server or sorry server. Plain JSON. */
export interface ListedServer {
  readonly address: string
  readonly method: Method
  /** Set for a sorry server, which only gets clients if all others have failed. */
  readonly isSorry?: true
  /** The name of its first virtual server. */
  readonly of: string
  /** The number of virtual servers that should send clients there. */
  readonly uses?: number
}

/** A real server with DR that is behind a router, so that the packets of clients do not reach it. */
export interface OffLink extends Pick<ListedServer, 'address' | 'of'> {
  readonly gateway: string
  /** True if the gateway has answered as a router. Otherwise it may be the real server itself. */
  readonly seen: boolean
  /** Real servers with the same route, which the check has not examined. */
  readonly alike?: readonly string[]
}

export interface Ipv6Loss {
  readonly interface: string
  readonly cause: 'disable_ipv6' | 'mtu' | 'link-local'
  readonly mtu: number
}

/** An IPv6 VIP on an interface where clients do not find it. */
export interface MisplacedVip {
  readonly address: string
  readonly interface: string
  /** The interface to its network. */
  readonly network: string
}

/** The effective kernel settings of the vmac of an instance with IPv4. keepalived sets them only when it creates the vmac. */
export interface VmacSettings {
  readonly instance: string
  readonly interface: string
  readonly rpFilter: number
  readonly arpIgnore: number
  readonly arpFilter: number
  /** arp_ignore of the interface below it. */
  readonly arpIgnoreBelow: number
}

/** True if the route leads to a subnet of the network of the other one. */
export function isPartOf(route: MatchedRoute, other: MatchedRoute): boolean {
  const [address = '', network = ''] = [route, other].map(route => route.network.split('/')[0])
  return other.prefix < route.prefix && isInSubnet(address, network, other.prefix)
}
