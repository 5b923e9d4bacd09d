import type { NoRequestReason } from '#wire/layout.ts'
import type { KeyParts } from '../file/service-key.ts'
import type { SiteNotifySettings } from '../file/site.ts'
import type { CheckCall } from '../options/call.ts'
import type { Sharing } from '../options/sharing.ts'
import type { UserError } from '../options/user-error.ts'

/** What to monitor in a cluster, as plain data. nagios.ts, icinga2.ts and nrpe.ts write it in their own formats. */
export interface Plan {
  readonly cluster: string
  readonly hosts: readonly PlanHost[]
  readonly groups: readonly PlanGroup[]
  readonly services: readonly PlanService[]
  /** Plans the services of a real server that `services` lacks. A run queries only a few real servers of a large cluster. */
  readonly planLater?: (host: string) => readonly PlanService[] | undefined
  readonly advice: readonly Advice[]
  /** The UDP services that get no request, by their keys in the site file. */
  readonly unasked: Readonly<Record<string, NoRequestReason>>
  /** The service for the whole cluster, on a host of its own that is always up. */
  readonly whole?: PlanService
  /** The services Clients and Redundancy, on the same host. */
  readonly questions: readonly PlanAlarmServices[]
  /** The service on that host that compares the directors with each other, and with the generated files. */
  readonly configuration?: PlanService
  /** The service on that host that tests the standbys, unless the service Redundancy notifies about them. */
  readonly standby?: PlanService
  /** The service on that host that simulates every single failure. */
  readonly failover?: PlanService
  /** The service on that host that reminds of the certificates that are about to expire. */
  readonly certificates?: PlanReminder
  readonly mismatches: readonly Mismatch[]
  /** Advice about the site file. It changes no state. */
  readonly notes: readonly string[]
}

/** The site file asks for something that the plan cannot do. */
export interface Mismatch {
  readonly refusal: UserError
  /** Services and VIPs of the site file that no director has. They are checked anyway. */
  readonly lost?: readonly KeyParts[]
  /** True if a script may move the lost address. The hint of the refusal says how to declare it. */
  readonly mayFloat?: true
  /** True if the setting only names hosts, so it never ends the monitoring. */
  readonly isAboutNames?: true
}

/** The services for one value of `check_lvs_cluster --about`. */
export interface PlanAlarmServices extends Pick<SiteNotifySettings, 'contacts' | 'period'> {
  /** The main one, then those with a number. */
  readonly services: readonly PlanService[]
}

/** A service that repeats its notification. */
export interface PlanReminder extends PlanService, Pick<SiteNotifySettings, 'contacts' | 'period'> {
  /** Seconds between two notifications. */
  readonly repeat: number
}

/** Lines that the site file lacks, because keepalived.conf does not say what belongs there. */
export interface Advice {
  readonly section: 'directors' | 'services' | 'real-servers' | 'monitoring'
  /** One sentence without a full stop. */
  readonly why: string
  /** YAML below the name of the section. */
  readonly lines: readonly string[]
}

export interface PlanHost {
  readonly kind: 'director' | 'real server' | 'VIP'
  readonly name: string
  readonly alias: string
  /** The address that the monitoring host uses, or a name that it can resolve. */
  readonly address: string
  /** The same, and its other addresses. */
  readonly addresses: readonly string[]
  /** Names of host groups. */
  readonly groups: readonly string[]
  /** The directors that forward packets to this host: at least one must be up. */
  readonly parents: readonly string[]
  /** The host check, which the monitoring host runs. */
  readonly call: CheckCall
  /** True for a VIP that ignores ping, or an unreachable real server: its host check shows no more than other checks do. */
  readonly isRedundant?: boolean
  /** For a director: the command line that tells its agent which keepalived to describe. */
  readonly description?: readonly string[]
  /** For a director that serves VIPs itself. */
  readonly local?: LocalServices
  /** True if the configuration of the monitoring system defines this host already. */
  readonly exists: boolean
}

interface LocalServices {
  /** Each as `192.0.2.10:80` or `192.0.2.10:53/udp`. */
  readonly keys: readonly string[]
  /** The check that the agent runs. */
  readonly call: CheckCall
  readonly requests: readonly DirectRequest[]
}

/** The request to a VIP, sent to one director. */
export interface DirectRequest {
  /** The service, as formatService() writes it. */
  readonly key: string
  readonly call: CheckCall
  /** The same for its agent; undefined if the request needs something of the monitoring host, such as a secret. */
  readonly agentCall: CheckCall | undefined
}

export interface PlanGroup {
  readonly kind: 'hosts' | 'services'
  readonly name: string
  readonly alias: string
}

export interface PlanService {
  readonly host: string
  /** Unique on its host. It depends on nothing else in the configuration, so history and acknowledgements stay. */
  readonly name: string
  /** Names of service groups. */
  readonly groups: readonly string[]
  /** undefined for the service that checks the agent itself. */
  readonly call?: CheckCall
  /** The NRPE command, if the agent runs the check. Otherwise the monitoring host runs it. */
  readonly command?: string
  /** Of a real server: options that only --classic adds to the call. The cluster tool compares these values itself. */
  readonly expectations?: CheckCall['options']
  /** The other director of a comparison. */
  readonly peer?: string
  /** Failed checks before an alarm. Default: that of the site file. */
  readonly attempts?: number
  /** Seconds. Default: those of the site file. */
  readonly interval?: number
  readonly retry?: number
  /** How the service shares a snapshot. Without it, the service takes its own. */
  readonly shared?: Sharing
  /** Where to read about an alarm. */
  readonly notes?: string
  readonly notesUrl?: string
}
