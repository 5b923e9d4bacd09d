import type { SyncRole } from '../../parsers/host/sync-sockets.ts'
import type { Traffic } from '../../parsers/ipvs/statistics.ts'
import type { GlobalModel, Method, SyncDaemon } from '../../parsers/keepalived/model.ts'
import type { FirstHop } from '../../probe/host/first-hop.ts'
import type { KeepalivedReading } from '../../probe/host/keepalived.ts'
import type { PingReply } from '../../probe/net/ping.ts'
import type { Outcome } from '../../probe/outcome.ts'
import type { SecondKeepalivedFacts } from './daemon/facts.ts'
import type { LogFacts } from './log/facts.ts'
import type { BalancedService, PacketFilterFacts } from './packet-filter/facts.ts'
import type { PathFacts } from './path/facts.ts'
import type { SenderFacts, VipElsewhere } from './roles/facts.ts'

/** Plain JSON without passwords and scripts, so the facts of an incident can become a test. */
export interface DirectorFacts {
  readonly local?: LocalFacts
  readonly remote?: RemoteFacts
}

/** How a director answers the monitoring host. */
export interface RemoteFacts {
  readonly ping: Outcome<PingReply>
  readonly port: number
  readonly connection: Outcome<{ readonly address: string; readonly connectMs: number }>
  /** Where the packets for the director go first. Only if nothing there has answered. */
  readonly firstHop?: FirstHop
}

export interface LocalFacts {
  /** When the facts were read, in milliseconds since the epoch. */
  readonly now: number
  /** Seconds from the start of the host to `now`. */
  readonly uptime: Outcome<number>
  /** The path of keepalived.conf. */
  readonly config: string
  readonly expected: Outcome<ExpectedFacts>
  readonly keepalived: Outcome<KeepalivedReading>
  /** The file that keepalived runs with, if it is another one than `config`. */
  readonly otherConfig?: string
  /** Other keepaliveds in the same network namespace; undefined without one. */
  readonly rivals?: SecondKeepalivedFacts
  readonly network: Outcome<NetworkFacts>
  /** undefined if the configuration has no virtual server. */
  readonly ipvs?: Outcome<IpvsFacts>
  /** The sync daemons that run; undefined if the configuration has none. */
  readonly syncDaemons?: Outcome<readonly SyncRole[]>
  readonly settings: SettingsFacts
  /** undefined if IPVS is in another network namespace, or not configured. */
  readonly packetFilter?: PacketFilterFacts
  /** undefined without a table in this network namespace. */
  readonly path?: PathFacts
  /** undefined with --no-log. */
  readonly log?: Outcome<LogFacts>
  /** Who answers for VIPs that are not here. Only if a tracked script fails, or if a MASTER may have other VIPs. */
  readonly elsewhere?: readonly VipElsewhere[]
  /** Hosts whose adverts an instance has rejected. Only if the log does not show whether it still does. */
  readonly senders?: readonly SenderFacts[]
  /** When systemd last reloaded keepalived, in milliseconds since the epoch; null for never. */
  readonly reloaded?: Outcome<number | null>
}

/** What keepalived.conf configures. */
export interface ExpectedFacts {
  readonly configId: string
  /** Some lines begin with @ID. */
  readonly conditional: boolean
  /** The main or included file that was changed last, in milliseconds since the epoch. */
  readonly newest: { readonly path: string; readonly modified: number } | undefined
  readonly instances: readonly ExpectedInstance[]
  /** vrrp_sync_group: their instances change their role together. */
  readonly groups?: readonly ExpectedGroup[]
  readonly syncDaemon: (SyncDaemon & { readonly id: number | undefined }) | undefined
  /** No instance becomes MASTER before that: seconds after the start of keepalived, and of the host. */
  readonly delays?: GlobalModel['delays']
  readonly netNamespace: string | undefined
  readonly ipvsNamespace: string | undefined
  /** keepalived runs scripts when a role changes. */
  readonly notifies?: boolean
  /** Number of virtual_server blocks that keepalived accepts. */
  readonly virtualServers: number
  /** Virtual servers with persistence and inhibit_on_failure, with the seconds of persistence. */
  readonly lingering?: readonly {
    readonly name: string
    readonly seconds: number
    readonly services?: readonly string[]
  }[]
  /** Only if the check may read the packet filter. */
  readonly services?: readonly BalancedService[]
  readonly realServers?: readonly RealServer[]
  /** Number of real servers with NAT, by the family of their virtual servers. */
  readonly natServers: { readonly 4: number; readonly 6: number }
}

/** A real server or sorry server. Plain JSON. */
export interface RealServer {
  readonly address: string
  readonly method: Method
  /** It only gets clients if all others have failed. */
  readonly isSorry?: true
  /** The name of its first virtual server. */
  readonly of: string
  /** The number of virtual servers that should send clients there. */
  readonly uses?: number
}

export interface ExpectedInstance {
  readonly name: string
  readonly interface: string | undefined
  /** The interface with a virtual MAC address that keepalived creates for it. */
  readonly ownInterface?: string
  /** Other interfaces without which it is in FAULT state. */
  readonly trackedInterfaces?: readonly string[]
  readonly vips: readonly ExpectedVip[]
  /** The vrrp_script blocks whose failure concerns it. */
  readonly scripts?: readonly string[]
  /** Seconds between adverts. */
  readonly advertInterval?: number
  /** The multicast address of its adverts; undefined with unicast. */
  readonly group?: string
  /** virtual_router_id */
  readonly routerId?: number
  /** It starts as BACKUP: it becomes MASTER if it sees no adverts. */
  readonly isBackup?: true
}

export interface ExpectedGroup {
  readonly name: string
  /** Names of its instances. */
  readonly members: readonly string[]
}

export interface ExpectedVip {
  readonly address: string
  /** Its interface. */
  readonly device: string | undefined
  readonly prefix?: number
}

export interface NetworkFacts {
  /** `ip address`, `/proc/30/net`. */
  readonly from: string
  readonly holdings: readonly Holding[]
  /** Existing interfaces that instances use. */
  readonly interfaces: readonly InterfaceFacts[]
  /** Interfaces that should have IPv6 VIPs, but have no IPv6. */
  readonly withoutIpv6?: readonly Ipv6Loss[]
  /** keepalived.conf names an address of this host as a real server. */
  readonly isRealServer?: true
  readonly misplaced?: readonly MisplacedVip[]
  /** Some of the real servers with DR that are behind a router. */
  readonly offLink?: readonly OffLink[]
}

export interface OffLink extends Pick<RealServer, 'address' | 'of'> {
  readonly gateway: string
  /** The gateway has answered as a router. Otherwise it may be the real server itself. */
  readonly seen: boolean
  /** Real servers with the same route, which the check has not asked. */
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

/** A VIP on this host. */
export interface Holding {
  readonly address: string
  /** undefined in another network namespace. */
  readonly interface: string | undefined
  readonly prefix: number | undefined
  /** On lo or on a dummy interface, where a real server has its VIPs. */
  readonly quiet: boolean
  readonly dadFailed: boolean
}

export interface InterfaceFacts {
  readonly name: string
  /** `unknown` in another network namespace. */
  readonly state: 'up' | 'down' | 'no-carrier' | 'unknown'
}

export interface IpvsFacts {
  readonly from: string
  /** The kernel has no ip_vs. */
  readonly noModule: boolean
  readonly services: number
  readonly destinations: number
  readonly traffic?: Outcome<Traffic>
}

/** Kernel settings that matter for this configuration. */
export interface SettingsFacts {
  readonly forward4?: Outcome<number>
  readonly forward6?: Outcome<number>
  readonly expireNodest?: Outcome<number>
  readonly expireQuiescent?: Outcome<number>
  readonly conntrackCount?: Outcome<number>
  readonly conntrackMax?: Outcome<number>
  /** IPVS is in another network namespace, whose settings cannot be read from here. */
  readonly elsewhere?: true
}
