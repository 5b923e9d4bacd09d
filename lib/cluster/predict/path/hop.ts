import type { SimulatedDirector as Simulated } from '@lvs/host/simulation'
import type { Cluster } from '#model/cluster.ts'
import type { Director, Service } from '#model/parts.ts'
import type { Concern } from '#model/problem.ts'
import type { ReasonId } from '#rules/concerns.ts'
import type { RuleId } from '#rules/findings.ts'

/**
 * The hops in the order of a packet: one director has the VIP, it keeps the address, its firewall lets clients in, it has
 * the service, and a server responds.
 */
export const hopNames = ['holder', 'address', 'filter', 'service', 'server'] as const

export type HopName = (typeof hopNames)[number]

export interface Hop {
  readonly is: 'yes' | 'no' | 'unknown'
  /** Why clients may not pass. Absent for a yes, and if another concern already reports this hop. */
  readonly reason?: HopReason
}

/** The text and the advice for all paths that end at the same hop. */
export interface HopReason extends Pick<Concern, 'actions' | 'location' | 'isByDesign'> {
  readonly rule?: RuleId
  /** An id that is the same in each run. */
  readonly id: ReasonId
  /** The director that the reason is about. */
  readonly host?: string
  readonly because: string
  /** True if the reason concerns every service of a VIP. */
  readonly isOfVip?: true
  /** True if no check can see the hop, so the user may declare it as tested in the site file. */
  readonly isUntestable?: true
  /** How the user can test the hop, if not by a failover. */
  readonly test?: string
  readonly describe: (names: string) => string
}

export const yes: Hop = { is: 'yes' }

/** The clients of one service at the director that has their VIP: the input for the check of each hop. */
export interface HopContext {
  readonly cluster: Cluster
  /** The service. undefined for a VIP without a known service. */
  readonly service: Service | undefined
  /** The VIP. undefined for a firewall mark that the site file does not name. */
  readonly vip: string | undefined
  /** The director as it was observed. `after` is the same one after the event. */
  readonly director: Director
  readonly after: Simulated
  /** The directors that had these clients before the event. */
  readonly from: readonly string[]
  /** True if this director has the VIP at present, and a request through the VIP was answered. */
  readonly isProven: boolean
}
