/** The data model of a failover simulation: the state of all directors, and the events that can happen to one. */

import type { DescribedModel } from '#keepalived-conf/configuration.ts'
import type { Tracker } from '#keepalived-conf/election-settings.ts'
import type { SimulatedIpvsState } from './kernel.ts'

/** The state of a cluster at one moment: the input of each simulation, and its result. Plain JSON. */
export interface SimulatedCluster {
  readonly directors: readonly SimulatedDirector[]
}

/** One director at the start of a simulation: its configuration, its roles and its failing trackers. */
export interface SimulatedDirector {
  readonly name: string
  /** The configuration that its keepalived has loaded, or loads at its next start. */
  readonly model: DescribedModel
  /** Its own addresses. Empty if they are unknown, as with files alone. */
  readonly addresses: readonly string[]
  /** The state of its keepalived. `unknown`: its agent does not respond, so it may or may not take part. */
  readonly keepalived: 'running' | 'stopped' | 'host down' | 'unknown'
  /** The VRRP instances by name. An instance of a running keepalived is missing if its state is unknown. */
  readonly instances: Readonly<Record<string, InstanceState>>
  /** The trackers that fail on this director. A tracker that is neither here nor in `unseen` succeeds. */
  readonly failing: readonly TrackerRef[]
  /** Trackers whose state is unknown. */
  readonly unseen: readonly TrackerRef[]
  /** Directors whose adverts do not arrive here, for example because of the firewall. */
  readonly deafTo?: readonly string[]
  /** Its IPVS table. Absent: it was not read, so the configuration is used instead. */
  readonly table?: readonly TableRow[]
  /** The settings and connections of IPVS. Absent: they were not read. */
  readonly kernel?: SimulatedIpvsState
  /** Its interfaces with IPv4 VIPs. One that is absent was not read. */
  readonly links?: readonly Link[]
  /** The kernel has removed these VIPs in an earlier event, although their instances are still MASTER. */
  readonly lostVips?: readonly string[]
}

/** A network interface of a simulated director, with its addresses. */
export interface Link {
  readonly device: string
  /** Its IPv4 addresses that are not VIPs, and the first VIP of each subnet. */
  readonly addresses: readonly (readonly [address: string, prefix: number])[]
  /** promote_secondaries is 1. Absent if that is unknown. */
  readonly promotes?: boolean
}

/** The present role and the effective priority of a VRRP instance. */
export interface InstanceState {
  readonly role: 'MASTER' | 'BACKUP' | 'FAULT'
  /** The effective priority with all weights, if the log shows it. It takes precedence over what `failing` implies. */
  readonly priority?: number
}

/** Identifies a tracker of a director. The interface of an instance is a tracker too. */
export type TrackerRef = Pick<Tracker, 'kind' | 'name'>

/** A virtual server in the kernel. */
export interface TableRow {
  readonly key: string
  readonly scheduler: string
  /** True if its sorry server is active, in an entry that looks like that of a real server. */
  readonly hasSorryTwin?: true
  readonly servers: readonly (readonly [
    address: string,
    port: number,
    method: string,
    weight: number,
    connections: number,
  ])[]
}

/** Something that happens to one director. */
export type Event = { readonly director: string } & (
  | { readonly kind: 'dies' }
  /** keepalived shuts down cleanly. With `delay`, a script stops it that long after the service has failed. */
  | { readonly kind: 'stops'; readonly delay?: SecondsRange }
  /** keepalived starts with its model, and its trackers succeed unless they are in `failing`. */
  | { readonly kind: 'starts' }
  | { readonly kind: 'fails' | 'recovers'; readonly tracker: TrackerRef }
  /** keepalived reloads and accepts this configuration. The code in reload/ decides whether it would. */
  | { readonly kind: 'reloads'; readonly model: DescribedModel }
)

/** The minimum and maximum of a duration that depends on chance, such as the moment of the last advert. */
export interface SecondsRange {
  readonly least: number
  readonly most: number
}
