/** The differences in VRRP behaviour between versions of keepalived. */

import { isNewer } from '#keepalived-conf/version.ts'

/** The first version of keepalived with each behaviour. */
const since = {
  /** Its instances and scripts run during vrrp_startup_delay. Before, they only start after it. */
  runsWhileDelayed: '2.2.0',
  /** A reload with another multicast group makes a new instance. */
  identifiesByGroup: '2.2.5',
  /** After a reload, an instance keeps its role until a new script has returned a result. */
  trustsNewScripts: '2.2.5',
  /** It ignores all adverts during vrrp_startup_delay. */
  isDeafWhileDelayed: '2.2.8',
  /** It only logs adverts with other VIPs. */
  acceptsOtherVips: '2.3.3',
  /** It has one flag for all interfaces that are down, so the return of one may end the FAULT state. */
  sharesFaultFlag: '2.3.3',
  /** Its signatures of auth_hmac differ from those of older versions. */
  signsDifferently: '2.4.2',
} as const

export type Traits = Readonly<Record<keyof typeof since, boolean>> & { readonly version: string }

/** The versions to simulate if that of a director is unknown, the newest first. Each has another set of traits. */
export const typicalVersions: readonly string[] = ['2.4.3', '2.3.2', '2.2.7', '2.2.4', '2.1.5']

export function traitsOf(version: string): Traits {
  const traits = Object.entries(since).map(([trait, first]) => [trait, !isNewer(first, version)])
  return { version, ...Object.fromEntries(traits) }
}
