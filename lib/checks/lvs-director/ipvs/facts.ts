import type { IpvsTrafficCounters } from '@lvs/host/ipvs'
import type { Outcome } from '@lvs/host/probes'

export interface IpvsFacts {
  readonly from: string
  /** True if the kernel has no ip_vs. */
  readonly noModule: boolean
  readonly services: number
  readonly destinations: number
  readonly traffic?: Outcome<IpvsTrafficCounters>
}

/** Kernel settings that matter for this configuration. */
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
