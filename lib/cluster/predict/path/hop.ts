import type { Director as Simulated } from '@lvs/checks/simulation'
import type { Cluster } from '#model/cluster.ts'
import type { Director, Service } from '#model/parts.ts'
import type { Concern } from '#model/problem.ts'
import type { ReasonId } from '#rules/concerns.ts'
import type { RuleId } from '#rules/findings.ts'

/** In the order of a packet: one director has the VIP, it keeps it, its filter lets clients in, it has the service, and a server answers. */
export const hopNames = ['holder', 'address', 'filter', 'service', 'server'] as const

export type HopName = (typeof hopNames)[number]

export interface Hop {
  readonly is: 'yes' | 'no' | 'unknown'
  /** Absent for a yes, and if another concern reports this hop already. */
  readonly reason?: HopReason
}

/** The words for all ways that end at the same hop. */
export interface HopReason extends Pick<Concern, 'actions' | 'location' | 'isByDesign'> {
  readonly rule?: RuleId
  /** The same in each run. */
  readonly id: ReasonId
  /** The director that it is about. */
  readonly host?: string
  readonly because: string
  /** It concerns each service of a VIP. */
  readonly isOfVip?: true
  /** No check can see it, so the user may vouch for it in the site file. */
  readonly isUntestable?: true
  /** How the user tests it, unless by a failover. */
  readonly test?: string
  readonly describe: (names: string) => string
}

export const yes: Hop = { is: 'yes' }

/** Clients at the director that has their VIP. */
export interface Visit {
  readonly cluster: Cluster
  /** undefined for a VIP without a known service. */
  readonly service: Service | undefined
  /** undefined for a firewall mark that the site file does not name. */
  readonly vip: string | undefined
  /** As it was observed, and as it is after the event. */
  readonly director: Director
  readonly after: Simulated
  /** The directors that had these clients before the event. */
  readonly from: readonly string[]
  /** This director has the VIP now, and a request through the VIP was answered. */
  readonly isProven: boolean
}
