/** The types of the parts of a cluster, each with what is configured and what was observed. */

import type { Balancer, OwnProgram, Tree } from '@lvs/balancers/pools'
import type { FailingTracker } from '@lvs/checks/facts'
import type { DescribedModel } from '@lvs/host/keepalived-conf'
import type { DirectResult } from '@lvs/host/requests'
import type { SimulatedIpvsState, TableRow } from '@lvs/host/simulation'
import type { FloatingAddress } from '@lvs/objects/plan'
import type { AddressIndex } from '#load/plan/address-index.ts'
import type { KnownValues } from '#rules/findings.ts'
import type { HostView, Instance, LocalService, LogHistory } from '#wire/answer.ts'
import type { Description } from '#wire/description/description.ts'
import type { ConfiguredInstance, ConfiguredServer, NamedHost, VirtualService } from '#wire/layout.ts'
import type { Replica } from '#wire/replication.ts'
import type { SentProblem } from '#wire/report.ts'
import type { ConfigurationOrigin, DirectAnswer, DirectorConfiguration } from '#wire/snapshot.ts'

/** A value that a run may or may not have observed. To read it, the caller must say what holds if it is unknown. */
export class Observation<Value = boolean> {
  readonly #value: Value | undefined

  /** `value` is undefined if it is unknown. */
  constructor(value: Value | undefined) {
    this.#value = value
  }

  or<const Other>(ifUnknown: Other): Value | Other {
    return this.#value ?? ifUnknown
  }
}

/** The hosts, VIPs and services of a cluster, without any problem or verdict. */
export interface ClusterParts {
  readonly name: string
  /** Only one host was checked. */
  readonly isOneHost: boolean
  /** The names of the hosts, websites and pools in maintenance. */
  readonly planned: readonly string[]
  readonly directors: readonly Director[]
  readonly realServers: readonly ClusterRealServer[]
  /** One for each balancer on each director, if its agent has shown it. */
  readonly trees: readonly DirectorTree[]
  readonly vips: readonly Vip[]
  readonly services: readonly Service[]
  /** For each service with NAT: the VIPs that can be the gateway of its real servers. */
  readonly gateways: ReadonlyMap<Service, readonly string[]>
  /** The instances of all directors, as they are configured. */
  readonly instances: readonly ConfiguredInstance[]
  /** The scripts that only the leader of a database passes. */
  readonly leaderships: readonly Leadership[]
  readonly index: AddressIndex<Service>
  readonly findDirector: (name: string | undefined) => Director | undefined
  /** Accepts any address, because a director may have more VIPs than the monitoring host knows. */
  readonly findVip: (address: string | undefined) => Vip
}

export interface ClusterRealServer extends NamedHost {
  readonly isPlanned: boolean
  readonly isUp: Observation
  /** Whether its agent has sent results. Unknown if it was not queried. */
  readonly agent: Observation
  readonly answersPing: Observation
  /** Set if its agent could not read the firewall: the command that grants access, or empty if none does. */
  readonly filterGrant: string | undefined
  /** The services that it serves on a VIP of its own keepalived. */
  readonly sockets: readonly LocalService[]
  /** A program listens for one of its services. */
  readonly listens: Observation
  /** With NAT: whether it routes its responses to a VIP, so that they follow a failover. */
  readonly usesGatewayVip: Observation
  /** Whether the VIPs that it needs are on lo. */
  readonly binding: Observation<'bound' | 'partly removed' | 'removed'>
  /** Sentences about the full file systems that its programs may need. */
  readonly fullDisks?: readonly string[] | undefined
  /** A VIP is on another interface than lo, or a rule redirects it. */
  readonly hasVipsElsewhere?: true
}

/** A director. It may be a real server too. */
export interface Director
  extends ClusterRealServer,
    Omit<DirectorConfiguration, 'description'>,
    Pick<HostView, 'manager' | 'whyNoServices' | 'links'> {
  readonly description: Description | undefined
  /** The model of its files, if keepalived still uses an earlier one. */
  readonly next: DescribedModel | undefined
  readonly origin: ConfigurationOrigin | undefined
  /** This run has compared its configuration with another one. */
  readonly isCompared: boolean
  /** Whether keepalived runs. */
  readonly keepalived: Observation
  /** Its instances, each with its role and its trackers. */
  readonly instances: Observation<readonly ObservedInstance[]>
  readonly failing: readonly FailingTracker[]
  /** The tracked scripts with a command that stops keepalived, and whether that moves the VIPs, by their names. */
  readonly stoppers: ReadonlyMap<string, KnownValues['movesVips']>
  /** The instances that cannot become MASTER until keepalived restarts. */
  readonly stuck: readonly string[]
  /** Its firewall drops VRRP adverts in these directions. */
  readonly lostAdverts: readonly ('in' | 'out')[]
  /** The instances whose IGMP reports, sent with their virtual MAC, would pass its firewall. undefined if that is unknown. */
  readonly igmpSenders: readonly string[] | undefined
  /** The programs that serve its VIPs. */
  readonly programs: readonly OwnProgram[]
  /** It has a VIP, or it does not use VRRP. */
  readonly isActive: boolean
  /** Its IPVS table, by the keys of the virtual servers. */
  readonly table: Observation<ReadonlyMap<string, TableRow>>
  readonly kernel: Observation<SimulatedIpvsState>
  /** Its sync daemon should run, but does not. */
  readonly lacksSyncDaemon: boolean
  /** Advice of its agent about uneven shares of connections, and about real servers close to their uthreshold. */
  readonly shares: readonly SentProblem[]
  readonly history: Observation<LogHistory>
  /** Milliseconds by which its clock is proven to be ahead, and the largest possible error of this value. */
  readonly clock: { readonly ahead: number; readonly error: number }
}

export interface ObservedInstance extends Instance {
  /** It is in the FAULT state only because the database of its director is not the leader. */
  readonly isFollower?: boolean
}

export interface Vip {
  readonly address: string
  /** Set for a floating address: one that a script moves between the directors, and not keepalived. */
  readonly floating: FloatingAddress | undefined
  /** The directors that have it, according to their agents. */
  readonly holders: readonly string[]
  /** The VRRP instance of this VIP on each director. It omits the directors that have not reported whether they have the VIP. */
  readonly instances: ReadonlyMap<string, Instance>
  /** True if each director has reported whether it has this VIP, or is down. */
  readonly isCertain: boolean
  /** A director has it, or another VIP of its instance. */
  readonly hasMaster: Observation
  readonly answersPing: Observation
}

/** The websites, pools and servers of one balancer on one director. */
export interface DirectorTree extends Tree {
  readonly director: string
  readonly balancer: Balancer
  /** The socket on which root can send commands to the balancer. */
  readonly socket?: string | undefined
  readonly reload?: string | undefined
}

/** The part of a `DirectorTree` that belongs to one service. */
export interface ServiceBranch extends DirectorTree {
  /** This director has the clients of the service. */
  readonly isActive: boolean
}

/**
 * A service of the cluster. Its `servers` are those of keepalived.conf.
 * Its websites and pools are those of its first branch, or else the configured ones.
 */
export interface Service extends VirtualService, Tree {
  /** Its part of each balancer. The director with its clients comes first. */
  readonly branches: readonly ServiceBranch[]
  /** The result of a request to one of its real servers, if there is one. */
  readonly findDirect: (server: Pick<ConfiguredServer, 'address' | 'port'>) => DirectResult | undefined
  /**
   * Whether a check has sent a test request through its VIP.
   * `unconfirmed`: after a datagram that needs no response, it may be up or down.
   */
  readonly test: 'asked' | 'unconfirmed' | 'none'
  /** The request through its VIP has succeeded. */
  readonly answers: Observation
  /** Whether clients get a response on this director, or would get one after a failover. */
  readonly answersOn: (director: string) => Observation
  /** The response of each director at its own address. Only for a service that the directors serve themselves. */
  readonly direct: readonly DirectAnswer[]
  /** The replicas of its database. A director that holds the VIP is not among them. */
  readonly replicas: readonly Replica[]
  /** The response time; the median if there were several requests. */
  readonly responseSeconds: number | undefined
  /** When the first certificate of its chains expires, in milliseconds since the epoch. */
  readonly certificateEnd: number | undefined
}

/** A tracked script that only the leader of a database passes, and the role of each director. */
export interface Leadership {
  readonly script: string
  /** The directors that track it, and whose host is not down. */
  readonly members: readonly LeaderCandidate[]
}

export interface LeaderCandidate {
  readonly host: string
  /** The names of its instances that follow the script. */
  readonly instances: readonly string[]
  readonly vips: readonly string[]
  /** True if one of these instances is MASTER. */
  readonly isHolder: boolean
  /** Unknown too if keepalived does not run the script. */
  readonly role: 'leader' | 'follower' | 'unknown'
}
