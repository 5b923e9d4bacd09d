/** What check_lvs_director has read about IPVS: a summary of the table, and the sysctls that it depends on. */

import type { IpvsTrafficCounters } from '@lvs/host/ipvs'
import type { Outcome } from '@lvs/host/probes'

export interface IpvsFacts {
  /** The file that was read: `/proc/net/ip_vs`. */
  readonly from: string
  /** True if the kernel has no ip_vs. */
  readonly noModule: boolean
  /** The numbers of virtual servers and of real servers in the table. */
  readonly services: number
  readonly destinations: number
  readonly traffic?: Outcome<IpvsTrafficCounters>
}

/**
 * The sysctls ip_forward, IPv6 forwarding, expire_nodest_conn, expire_quiescent_template, and nf_conntrack_count and _max.
 * Each is absent if it does not matter for this configuration.
 */
export interface SettingsFacts {
  readonly forward4?: Outcome<number>
  readonly forward6?: Outcome<number>
  readonly expireNodest?: Outcome<number>
  readonly expireQuiescent?: Outcome<number>
  readonly conntrackCount?: Outcome<number>
  readonly conntrackMax?: Outcome<number>
  /** Set if IPVS is in another network namespace, whose settings cannot be read from here. */
  readonly elsewhere?: true
}
