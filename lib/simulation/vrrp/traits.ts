import { isNewer } from '../../parsers/keepalived/version.ts'

/** The first version of keepalived with each behaviour. */
const since = {
  /** It listens to adverts during vrrp_startup_delay. */
  listensWhileDelayed: '2.2.3',
  /** A reload with another multicast group makes a new instance. */
  identifiesByGroup: '2.2.5',
  /** After a reload, an instance keeps its role until a new script has answered. */
  trustsNewScripts: '2.2.5',
  /** It only logs adverts with other VIPs. */
  acceptsOtherVips: '2.3.3',
  /** Its signatures of auth_hmac differ from those of older versions. */
  signsDifferently: '2.4.2',
} as const

export type Traits = Readonly<Record<keyof typeof since, boolean>> & { readonly version: string }

/** One version for each set of traits, the newest first. keepalived 2.1 also drops some scripts. */
export const typicalVersions: readonly string[] = ['2.4.3', '2.2.7', '2.2.4', '2.1.5']

export function traitsOf(version: string): Traits {
  const has = (trait: keyof typeof since): boolean => !isNewer(since[trait], version)
  return {
    version,
    listensWhileDelayed: has('listensWhileDelayed'),
    identifiesByGroup: has('identifiesByGroup'),
    trustsNewScripts: has('trustsNewScripts'),
    acceptsOtherVips: has('acceptsOtherVips'),
    signsDifferently: has('signsDifferently'),
  }
}
