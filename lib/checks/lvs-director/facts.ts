import type { SyncRole } from '@lvs/host/ipvs'
import type { KeepalivedLaunch, KeepalivedManager, KeepalivedSearchResult } from '@lvs/host/keepalived'
import type { ElectionSettings, GlobalModel, SyncDaemon } from '@lvs/host/keepalived-conf'
import type { BondedLink } from '@lvs/host/network'
import type { Outcome } from '@lvs/host/probes'
import type { KernelLosses } from '#shared/kernel/facts.ts'
import type { TakeoverEvidence } from '#shared/takeover/facts.ts'
import type { BalancedService, DirectorFirewallFacts } from './firewall/facts.ts'
import type { RemoteDirectorFacts } from './from-outside/facts.ts'
import type { IpvsFacts, SettingsFacts } from './ipvs/facts.ts'
import type { LogFacts } from './log/facts.ts'
import type {
  DirectorPathFacts,
  Ipv6Loss,
  ListedServer,
  MisplacedVip,
  OffLink,
  VmacSettings,
} from './path/facts.ts'
import type { OwnVips, SenderFacts, StoppedProgram, StuckInstance, VipElsewhere } from './roles/facts.ts'
import type { RunningFacts } from './running/facts.ts'

/**
 * What check_lvs_director has read, as plain JSON without passwords and arguments of scripts.
 * So the facts of an incident can become a test.
 */
export interface DirectorFacts {
  readonly local?: LocalDirectorFacts
  readonly remote?: RemoteDirectorFacts
}

/** What check_lvs_director has read on the director itself, as plain JSON. */
export interface LocalDirectorFacts {
  /** When the facts were read, in milliseconds since the epoch. */
  readonly now: number
  /** Seconds from the start of the host to `now`. */
  readonly uptime: Outcome<number>
  /** The path of keepalived.conf. */
  readonly config: string
  readonly expected: Outcome<ExpectedFacts>
  readonly keepalived: Outcome<KeepalivedSearchResult>
  /** Set with --no-keepalived, unless a keepalived runs. */
  readonly needsNoKeepalived?: true
  /** undefined for a plain keepalived.service. */
  readonly manager?: KeepalivedManager
  /** The file that keepalived runs with, if it is another one than `config`. */
  readonly otherConfig?: string
  /** The file that its service would load at the next boot, if it differs from that of the running keepalived. */
  readonly configAtBoot?: string
  /** If keepalived runs with a file such as keepalived.conf.dpkg-old: the file without this ending. */
  readonly configOriginal?: string
  /** Other keepaliveds in the same network namespace; undefined without one. */
  readonly rivals?: SecondKeepalivedFacts
  readonly network: Outcome<NetworkFacts>
  /** The VIPs of a director without VRRP. Only if IPVS is in the network namespace of the check. */
  readonly ownVips?: OwnVips
  /** undefined if the configuration has no virtual server. */
  readonly ipvs?: Outcome<IpvsFacts>
  /** The sync daemons that run; undefined if the configuration has none. */
  readonly syncDaemons?: Outcome<readonly SyncRole[]>
  readonly settings: SettingsFacts
  /** The firewall rules. undefined if IPVS is in another network namespace; without virtual servers, if VRRP is. */
  readonly packetFilter?: DirectorFirewallFacts
  /**
   * The path to the real servers. undefined without a table in this network namespace.
   * Without virtual servers, it only has the settings for ARP.
   */
  readonly path?: DirectorPathFacts
  readonly vmacs?: readonly VmacSettings[]
  /** undefined with --no-log. */
  readonly log?: Outcome<LogFacts>
  /** Who answers for VIPs that are not here. Only if a tracked script fails, or if a MASTER may have other VIPs. */
  readonly elsewhere?: readonly VipElsewhere[]
  /** Programs that a failed vrrp_script looks for, and that do not run. */
  readonly stopped?: readonly StoppedProgram[]
  readonly stuck?: readonly StuckInstance[]
  /** What the counters of the kernel show since earlier runs. */
  readonly losses?: KernelLosses
  /** Hosts whose adverts an instance has rejected. Only if the log does not show whether it still does. */
  readonly senders?: readonly SenderFacts[]
  /** When systemd last reloaded keepalived, in milliseconds since the epoch; null for never. */
  readonly reloaded?: Outcome<number | null>
  /** Only on a standby with a notify script: what earlier runs have seen of the parts `table`, `firewall` and `marks`. */
  readonly takeover?: Readonly<Record<string, TakeoverEvidence>>
  readonly running?: RunningFacts
}

/** What keepalived.conf configures. */
export interface ExpectedFacts {
  readonly configId: string
  /** True if some lines begin with @ID. */
  readonly conditional: boolean
  /** The main or included file that was changed last, in milliseconds since the epoch. */
  readonly newest: { readonly path: string; readonly modified: number } | undefined
  /** Set if these facts are those of the configuration that keepalived has loaded, even if a file was changed since. */
  readonly isAsLoaded?: true | undefined
  readonly instances: readonly ExpectedInstance[]
  /** The vrrp_sync_group blocks. Their instances change their role together. */
  readonly groups?: readonly ExpectedGroup[]
  /** The TCP timeout of lvs_timeouts. */
  readonly idleSeconds?: number
  readonly syncDaemon: (SyncDaemon & { readonly id: number | undefined }) | undefined
  /** The delays before any instance becomes MASTER: seconds after the start of keepalived, and of the host. */
  readonly delays?: GlobalModel['delays']
  readonly netNamespace: string | undefined
  readonly ipvsNamespace: string | undefined
  /** An included file is a link to /dev/null. */
  readonly includesNull?: true
  /** Number of virtual_server blocks that keepalived accepts. */
  readonly virtualServers: number
  /**
   * If keepalived.conf has no virtual server: the number of those that a rules file or another program provides.
   * The other keys then describe these.
   */
  readonly otherServers?: number
  /** The rules file that the boot loads for them. */
  readonly rulesFile?: string
  /** Virtual servers with persistence and inhibit_on_failure, with the seconds of persistence. */
  readonly lingering?: readonly {
    readonly name: string
    readonly seconds: number
    readonly services?: readonly string[]
  }[]
  /** The balanced services. Only if the check may read the firewall. */
  readonly services?: readonly BalancedService[]
  readonly realServers?: readonly ListedServer[]
  /** Number of real servers with NAT, by the family of their virtual servers. */
  readonly natServers: { readonly 4: number; readonly 6: number }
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
  /** unicast_peer */
  readonly peers?: readonly string[]
  /** unicast_src_ip or mcast_src_ip */
  readonly source?: string
  /** auth_type AH: its adverts have the IP protocol 51. */
  readonly usesAh?: true
  /** `ownInterface` is a macvlan. */
  readonly usesVmac?: true
  /** Its adverts leave and arrive by `ownInterface`. */
  readonly usesVmacForAdverts?: true
  /** virtual_router_id */
  readonly routerId?: number
  /** Its priority, preemption, trackers and notify script. */
  readonly candidate?: ElectionSettings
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
  /** The configured VIPs that are on this host. */
  readonly holdings: readonly HeldVip[]
  /** Existing interfaces that instances use. */
  readonly interfaces: readonly InterfaceFacts[]
  /** Interfaces that should have IPv6 VIPs, but have no IPv6. */
  readonly withoutIpv6?: readonly Ipv6Loss[]
  /** The real servers and sorry servers of keepalived.conf that are this host itself, such as 127.0.0.1. */
  readonly localServers?: readonly string[]
  /** VIPs outside all networks of this host: a router brings their packets. */
  readonly routed?: readonly string[]
  /** The MAC addresses of all interfaces, without virtual MACs. */
  readonly macs?: readonly string[]
  readonly bonded?: readonly BondedLink[]
  readonly misplaced?: readonly MisplacedVip[]
  /** Some of the real servers with DR that are behind a router. */
  readonly offLink?: readonly OffLink[]
}

/** A VIP on this host. */
export interface HeldVip {
  readonly address: string
  /** undefined in another network namespace. */
  readonly interface: string | undefined
  readonly prefix: number | undefined
  /** True on lo or on a dummy interface, where a real server has its VIPs. */
  readonly quiet: boolean
  readonly dadFailed: boolean
}

export interface InterfaceFacts {
  readonly name: string
  /** `unknown` in another network namespace. */
  readonly state: 'up' | 'down' | 'no-carrier' | 'unknown'
  /** Its first addresses, without VIPs. */
  readonly addresses?: readonly { readonly address: string; readonly prefix: number }[]
}

export interface SecondKeepalivedFacts {
  /** How the keepalived that the check examines was started. */
  readonly own: KeepalivedLaunch
  readonly others: readonly SecondKeepalived[]
}

export interface SecondKeepalived extends KeepalivedLaunch {
  /** The VIPs, virtual servers and VRIDs that both manage; undefined if the check cannot know them. */
  readonly shared?: Outcome<readonly string[]>
}
