import type { KeyParts } from '#site/service-key.ts'
import type { UserError } from '#site/user-error.ts'
import type { CheckCall } from './call.ts'
import type { ConfiguredService } from './configured-services.ts'
import type { NamedDirector } from './directors.ts'
import type { NoRequestReason } from './dns-udp-calls.ts'

/** What to monitor in a cluster, as plain data. The files in write/ only format it. */
export interface Plan {
  readonly cluster: string
  readonly directors: readonly NamedDirector[]
  /** The virtual servers of all directors, and the services that the directors serve themselves. */
  readonly balanced: readonly ConfiguredService[]
  readonly local: readonly ConfiguredService[]
  readonly hosts: readonly PlanHost[]
  readonly groups: readonly PlanGroup[]
  readonly services: readonly PlanService[]
  /** Plans the services of a real server that `services` lacks. A run queries only a few real servers of a large cluster. */
  readonly planLater?: (host: string) => readonly PlanService[] | undefined
  readonly advice: readonly Advice[]
  /** The UDP services that get no request, by their keys in the site file. */
  readonly unasked: Readonly<Record<string, NoRequestReason>>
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

/** Lines that the site file lacks, because keepalived.conf does not say what belongs there. */
export interface Advice {
  readonly section: 'directors' | 'services' | 'real-servers' | 'monitoring'
  /** One sentence without a full stop. */
  readonly why: string
  /** YAML below the name of the section. */
  readonly lines: readonly string[]
}

/** A host in the monitoring system: a director, a real server or a VIP. */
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
  /** True if the configuration of the monitoring system defines this host already. */
  readonly exists: boolean
}

/** What the definition of a host contains, except for its check. */
export type WrittenHost = Pick<PlanHost, 'name' | 'alias' | 'address' | 'groups' | 'parents'>

export interface PlanGroup {
  readonly kind: 'hosts' | 'services'
  readonly name: string
  readonly alias: string
}

/** A service in the monitoring system, with the call that checks it. */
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
  /** For a test request through a VIP: the service that it tests. */
  readonly tested?: ConfiguredService
  /** The service of the same host that reports a failed server. While it alarms, this one does not notify. */
  readonly owner?: string
  /** The hosts whose agents it needs. While one does not answer, it does not notify. */
  readonly agents?: readonly string[]
  /** The other director of a comparison. */
  readonly peer?: string
  /** Failed checks before an alarm. Default: that of the site file. */
  readonly attempts?: number
  /** Seconds. Default: those of the site file. */
  readonly interval?: number
  readonly retry?: number
  /** Where to read about an alarm. */
  readonly notes?: string
  readonly notesUrl?: string
}
