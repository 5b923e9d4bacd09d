import type { Tracker } from '#parsers/keepalived/candidate.ts'
import type { DescribedModel } from '#parsers/keepalived/configuration.ts'
import type { Kernel } from './kernel.ts'

/** A cluster at one moment: the start of each simulation, and its result. Plain JSON. */
export interface Situation {
  readonly directors: readonly Director[]
}

export interface Director {
  readonly name: string
  /** The configuration that its keepalived has loaded, or loads at its next start. */
  readonly model: DescribedModel
  /** Its own addresses. Empty if they are unknown, as with files alone. */
  readonly addresses: readonly string[]
  /** `unknown`: its agent is silent, so it may or may not take part. */
  readonly keepalived: 'running' | 'stopped' | 'host down' | 'unknown'
  /** By their names. An instance of a running keepalived is missing if its state is unknown. */
  readonly instances: Readonly<Record<string, InstanceState>>
  /** What fails on this director. A tracker that is in neither list succeeds. */
  readonly failing: readonly Tracked[]
  /** Trackers whose state nobody has seen. */
  readonly unseen: readonly Tracked[]
  /** Directors whose adverts do not arrive here, for example because of the packet filter. */
  readonly deafTo?: readonly string[]
  /** Its IPVS table. Absent: it was not read, so the configuration stands for it. */
  readonly table?: readonly TableRow[]
  /** The settings and connections of IPVS. Absent: they were not read. */
  readonly kernel?: Kernel
  /** Its interfaces with IPv4 VIPs. One that is absent was not read. */
  readonly links?: readonly Link[]
  /** The kernel has removed these VIPs in an earlier event, although their instances are still MASTER. */
  readonly lostVips?: readonly string[]
}

export interface Link {
  readonly device: string
  /** Its IPv4 addresses that are not VIPs, and the first VIP of each subnet. */
  readonly addresses: readonly (readonly [address: string, prefix: number])[]
  /** promote_secondaries is 1. Absent if that is unknown. */
  readonly promotes?: boolean
}

export interface InstanceState {
  readonly role: 'MASTER' | 'BACKUP' | 'FAULT'
  /** With all weights, if the log shows it. It outranks what `failing` implies. */
  readonly priority?: number
}

/** A tracker of a director. The interface of an instance is one too. */
export type Tracked = Pick<Tracker, 'kind' | 'name'>

/** A virtual server in the kernel. */
export interface TableRow {
  readonly key: string
  readonly scheduler: string
  /** Its sorry server answers, in an entry that looks like that of a real server. Absent before 0.12.0. */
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
  /** keepalived shuts down cleanly. With `delay`, a script stops it so long after the service has failed. */
  | { readonly kind: 'stops'; readonly delay?: Seconds }
  /** keepalived starts with its model, and its trackers succeed unless they are in `failing`. */
  | { readonly kind: 'starts' }
  | { readonly kind: 'fails' | 'recovers'; readonly tracker: Tracked }
  /** keepalived accepts this configuration. reload/ knows whether it would. */
  | { readonly kind: 'reloads'; readonly model: DescribedModel }
)

/** The least and the most of a time that depends on chance, such as the moment of the last advert. */
export interface Seconds {
  readonly least: number
  readonly most: number
}
