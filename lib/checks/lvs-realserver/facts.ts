import type { ProgramFacts } from '@lvs/balancers/pools'
import type { AbsentVips } from '@lvs/balancers/proxy'
import type { ServicePort } from '@lvs/host/addresses'
import type { ArpRule } from '@lvs/host/firewall'
import type { Tunnel } from '@lvs/host/ipvs'
import type { ScriptDefect } from '@lvs/host/keepalived'
import type { Method } from '@lvs/host/keepalived-conf'
import type {
  ArpSettings,
  DefaultRoute,
  FouPort,
  Interface,
  InterfaceSetting,
  ListeningProgram,
  LocalRoute,
  OwnAddress,
  Socket,
  TableRoute,
} from '@lvs/host/network'
import type { Failure, Outcome } from '@lvs/host/probes'
import type { InactiveService, LoadAverages } from '@lvs/host/system'
import type { OwnEndpoint } from '#core/observed.ts'
import type { Backups } from '#shared/backup/facts.ts'
import type { ClientConnections } from '#shared/connected-clients.ts'
import type { FirewallFacts, UnreadRules } from '#shared/firewall/facts.ts'
import type { KernelLosses } from '#shared/kernel/facts.ts'
import type { TargetFacts } from '#shared/ping/facts.ts'
import type { HttpAttempt, TcpAttempt } from '#shared/requests/facts.ts'
import type { TakeoverEvidence } from '#shared/takeover/facts.ts'
import type { ClientPathFacts } from './path/facts.ts'

/**
 * Everything the check has read, as plain JSON, so that the facts of an incident can be a test fixture.
 * They contain no password.
 */
export type RealServerFacts =
  | { readonly local: LocalServerFacts; readonly remote?: undefined }
  | { readonly remote: RemoteServerFacts; readonly local?: undefined }

/** One service that directors forward to this host. */
export interface ForwardedService {
  readonly method: Method
  /** undefined: unknown, which is enough for NAT. */
  readonly vip: string | undefined
  /** The address of this host that directors forward to; undefined if only the options name the service. */
  readonly rip: string | undefined
  /** The port that must be open here; undefined if neither file nor options name one. */
  readonly service: ServicePort | undefined
  /** The tunnel type with TUN. Default: IPIP, or unknown without `rip`. */
  readonly tunnel?: Tunnel
  /** The TCP port of the health check, if it differs from that of the service. */
  readonly checkPort?: number
  /** The TCP ports to which health checks connect on the own address of this host, as far as they are known. */
  readonly healthPorts?: readonly number[]
  /** The firewall redirect of the service. Set only if this host would not serve the clients without it. */
  readonly redirect?: Redirect
}

/** Where a firewall rule sends the clients of a service. */
export interface Redirect {
  /** The chain of the rule: `iptables -t nat PREROUTING`. undefined for a rule of --assume-rule. */
  readonly chain?: string
  /** undefined: any address of this host. */
  readonly address?: string
  /** undefined if the port of the service is unknown. */
  readonly port?: number
  /** The address belongs to another host, or to a container. */
  readonly isElsewhere?: true
}

/** A VIP or a port is missing, but rules that the check has not read or understood may redirect the clients. */
export interface RedirectDoubt {
  /** The number of packets for addresses that this host lacks, which it has just dropped. */
  readonly dropped?: number
  /** Missing VIPs that no earlier run has seen on this host. */
  readonly vips?: readonly string[]
  /** Closed ports, each with an open one to which a rule may lead. */
  readonly otherPorts: Readonly<Record<number, number>>
}

/** VIPs that keepalived adds to this host and removes from it. */
export interface ManagedVips {
  readonly vips: readonly string[]
  /** False if the check cannot see the processes or keepalived.conf. */
  readonly isCertain: boolean
}

/** The firewall rules for ARP. `unread` is set if the check could not read all: it says how probable further rules are. */
export interface ArpFilter {
  readonly rules: readonly ArpRule[]
  readonly unread?: UnreadRules
}

/** Where packets for the service arrive: the VIP with DR and TUN, the address of the real server with NAT. */
export function servedAddress({ method, vip, rip }: ForwardedService): string | undefined {
  return method === 'NAT' ? rip : vip
}

/** What this real server should serve, according to the options or keepalived.conf. */
export interface RealServerExpectations {
  readonly targets: readonly ForwardedService[]
  /** Where the default route of a real server behind NAT may lead: the VIPs of all VRRP instances. */
  readonly gateways: readonly string[]
  /** With NAT: a TCP port of each VIP. It may differ from the port of this host. */
  readonly vipPorts?: Readonly<Record<string, number>>
  /** Firewall marks whose VIPs neither the file nor the options name. */
  readonly marks: readonly number[]
  /** There are more services than the check examines. */
  readonly excess: boolean
  /**
   * IPv6 VIPs whose services have as many real servers as an IPv4 service of this host, but none with an address of this
   * host: perhaps it has lost that address.
   */
  readonly likely?: readonly string[]
  /** VIPs that this host only needs as MASTER, if it is a director too. */
  readonly unshared?: readonly string[]
  /** The `unshared` VIPs whose real server is meant to be the director: it is on the loopback, or has notify_down. */
  readonly ofDirector?: readonly string[]
  /** Addresses of directors that use unicast adverts. */
  readonly directors?: readonly string[]
}

/** The facts that are read on the real server itself. A fact that this run does not need is missing. */
export interface LocalServerFacts {
  /** Where the VIPs and ports come from: `the options`, or the path of keepalived.conf. */
  readonly from: string
  readonly expected: Outcome<RealServerExpectations>
  /** The interfaces that matter: they have a VIP or the real server's address, lead to the directors, or are tunnels. */
  readonly interfaces: Outcome<readonly Interface[]>
  /** Names of the interfaces that lead to the directors, by VIP. */
  readonly facing: Readonly<Record<string, readonly string[]>>
  /** Routes that make VIPs addresses of this host; a family without a VIP is missing. */
  readonly routes: {
    readonly 4?: Outcome<readonly LocalRoute[]>
    readonly 6?: Outcome<readonly LocalRoute[]>
  }
  readonly sockets?: Outcome<SocketFacts>
  /** Where health checks may connect, but nothing listens. */
  readonly closed?: readonly OwnEndpoint[]
  /** ARP settings of the interfaces to the directors, and of lo. */
  readonly arp?: Outcome<readonly ArpSettings[]>
  readonly arpFilter?: ArpFilter
  /** Collected only for VIPs that are not where a real server has them. */
  readonly managed?: ManagedVips
  readonly redirectDoubt?: RedirectDoubt
  /** rp_filter of the tunnel interfaces. */
  readonly rpFilter?: Readonly<Record<string, Outcome<InterfaceSetting>>>
  /** Only with GUE. */
  readonly fouPorts?: Outcome<readonly FouPort[]>
  readonly defaultRoutes?: {
    readonly 4?: Outcome<readonly DefaultRoute[]>
    readonly 6?: Outcome<readonly DefaultRoute[]>
  }
  /** Other return paths to the directors. Set only for a family whose default route does not lead to them. */
  readonly waysBack?: { readonly 4?: ReturnPath; readonly 6?: ReturnPath }
  readonly path?: ClientPathFacts
  /** What the counters of the kernel show since earlier runs. */
  readonly losses?: KernelLosses
  readonly load: Outcome<LoadAverages>
  readonly firewall: FirewallFacts
  /** Addresses of directors, as far as this host knows them: their health checks must pass. */
  readonly directors?: readonly string[]
  /** The hosts that have recently used each address of this host, or a sample of them. */
  readonly clients?: Readonly<Record<string, readonly string[]>>
  /** The result of a test connection to each endpoint to which the firewall redirects clients, such as `192.0.2.30:8080`. */
  readonly redirects?: Readonly<Record<string, PortProbeResult>>
  /** New client connections that work. Collected only if a setting seems to block clients. */
  readonly connected?: readonly ClientConnections[]
  /** The IPVS table of this host, if it is a director too. */
  readonly director?: OwnTableFacts
  /** With --vip-script. */
  readonly script?: ScriptFacts
  /** With --local-service: this host is a director, and serves these VIPs itself. */
  readonly ownVips?: readonly OwnVip[]
  /** With --local-service: the evidence for each service that may only start when its VIP arrives, by its key. */
  readonly takeover?: Readonly<Record<string, TakeoverEvidence>>
  /** With --local-service: the programs that serve them. */
  readonly programs?: readonly ProgramFacts[]
  /** With --local-service: why keepalived.conf is unreadable. */
  readonly ownConfig?: Failure
  /** With --local-service: the name of keepalived's own network namespace. */
  readonly ownNamespace?: string
}

/** How responses can return through the directors without a default route to them. */
export interface ReturnPath {
  /** A route that leads to the directors: for the network of the clients, or in a table that a routing rule selects. */
  readonly route?: TableRoute
  /** The directors also translate the address of the client. undefined if no connection can show that. */
  readonly usesSnat?: boolean
  /** Set if the default route leads to the active director. Its health checks come from its own address. */
  readonly director?: 'own address' | 'other address'
  /** There is no default route, but hosts of other networks have used this host recently. */
  readonly hasLostClients?: boolean
}

export interface OwnVip {
  readonly address: string
  /**
   * The role of this host for the VIP. `standby with a script`: keepalived runs the script when the VIP arrives.
   * `unknown`: the addresses or keepalived.conf are unreadable.
   */
  readonly role: 'holder' | 'standby' | 'standby with a script' | 'other namespace' | 'unknown'
}

/** A connection that waits so many seconds to be accepted is a problem. */
export const waitingSeconds = 2

export interface SocketFacts {
  readonly from: 'ss' | 'netstat' | '/proc/net'
  /** The sockets on expected ports. `waiting` counts connections that waited during `waitingSeconds`. */
  readonly sockets: readonly Socket[]
  /** The results of test connections from this host, for TCP ports without a visible socket. A key looks like `192.0.2.10:80`. */
  readonly asked: Readonly<Record<string, PortProbeResult>>
  /** The programs that listen on a port that has a problem. */
  readonly programs?: readonly ListeningProgram[]
  /** Services of systemd that may explain a port without a socket. */
  readonly units?: readonly InactiveService[]
  /** On a director: the proxies that cannot open such a port. */
  readonly absentVips?: readonly AbsentVips[]
}

export type PortProbeResult = 'answers' | 'refuses' | 'no answer'

/** The IPVS table of a real server that is also a director. */
export interface OwnTableFacts {
  /** Expected VIPs that the table of this host balances, or would balance if keepalived ran. */
  readonly vips: readonly string[]
  /** Those of `vips` that this host may balance to another host than the active director has chosen. */
  readonly shared: readonly string[]
  /** The table balances firewall marks, whose VIPs are unknown. */
  readonly marks: boolean
  /** net.ipv4.vs.backup_only. Absent without a table. */
  readonly backupOnly?: Outcome<number>
  /** backup_only has no effect without a sync daemon in the role of the backup. */
  readonly lacksBackupDaemon?: true
  /** This host is the active director of some virtual server. */
  readonly isActive?: true
  readonly loop?: ForwardingLoop
  /** Missing VIPs whose active director is not a real server in the table of this host. */
  readonly unlisted?: readonly string[]
}

/** A forwarding loop: requests for a VIP that a standby has forwarded, and that have got no response. */
export interface ForwardingLoop {
  readonly vips: readonly string[]
  /** The director that receives the requests and sends them back. */
  readonly director: string
  readonly mac?: string
  readonly connections: number
}

/** The facts that are collected from the monitoring host. */
export interface RemoteServerFacts {
  readonly ping?: TargetFacts
  readonly ports: readonly TcpAttempt[]
  readonly page?: HttpAttempt
  /** The address looks like a VIP of this host. */
  readonly own?: OwnAddress
}

/** Returns the interfaces, or an empty list if they cannot be read. The topic `interfaces` reports that error. */
export function interfacesOf({ interfaces }: Pick<LocalServerFacts, 'interfaces'>): readonly Interface[] {
  return interfaces.ok ? interfaces.value : []
}

/** The script that adds the VIPs to a real server. The facts contain nothing of its text. */
export interface ScriptFacts {
  readonly path: string
  readonly script: Outcome<{ readonly flaw?: ScriptDefect | undefined }>
  /** With --backup. */
  readonly backups?: Backups | undefined
}

/** The facts of a call with --local-service: this host is a director, and serves its VIPs itself. */
export interface LocalServiceFacts extends LocalServerFacts {
  readonly ownVips: readonly OwnVip[]
}

/** True for the facts of a director, false for those of a real server. */
export function isOfDirector(facts: LocalServerFacts | undefined): facts is LocalServiceFacts {
  return facts?.ownVips !== undefined
}
