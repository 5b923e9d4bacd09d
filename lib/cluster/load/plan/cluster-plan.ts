import type { CheckCall, Plan, PlanHost, PlanService } from '@lvs/objects/plan'
import type { SiteNotifySettings } from '@lvs/objects/site'
import type { Sharing } from '../options/sharing.ts'

/** The plan with all that the cluster tool adds to it. */
export interface ClusterPlan extends Plan {
  readonly hosts: readonly ClusterHost[]
  readonly services: readonly ClusterService[]
  /** The service for the whole cluster, on a host of its own that is always up. */
  readonly whole?: ClusterService
  /** The services Clients and Redundancy, on the same host. */
  readonly questions: readonly PlanAlarmServices[]
  /** The service on that host that compares the directors with each other, and with the generated files. */
  readonly configuration?: ClusterService
  /** The service on that host that simulates every single failure. */
  readonly failover?: ClusterService
  /** The service on that host that reminds of the certificates that are about to expire. */
  readonly certificates?: PlanReminder
}

export interface ClusterHost extends PlanHost {
  /** For a director: the command line that tells its agent which keepalived to describe. */
  readonly description?: readonly string[]
  /** For a director that serves VIPs itself. */
  readonly local?: LocalServices
}

export interface ClusterService extends PlanService {
  /** How the service shares a snapshot. Without it, the service takes its own. */
  readonly shared?: Sharing
  /** Set for a single check that notifies by itself. */
  readonly notifies?: true
}

/** The services for one value of `check_lvs_cluster --about`. */
export interface PlanAlarmServices extends Pick<SiteNotifySettings, 'contacts' | 'period'> {
  /** The main one, then those with a number. */
  readonly services: readonly ClusterService[]
  /** True if the contacts of the cluster are notified beside `contacts`, and also outside of `period`. */
  readonly isAdded?: boolean
}

/** A service that repeats its notification. */
export interface PlanReminder extends ClusterService, Pick<SiteNotifySettings, 'contacts' | 'period'> {
  /** Seconds between two notifications. */
  readonly repeat: number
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
