import { familyOf } from '../../core/address.ts'
import type { Impact } from '../../core/rule.ts'
import type { DirectorView } from './director-view.ts'

/** Without VRRP, every director serves. */
export function holdsVips({ network, instances }: DirectorView, vip?: string): boolean {
  if (instances.length === 0 || network === undefined) return true
  return network.holdings.some(({ address, quiet }) => !quiet && (vip === undefined || vip === address))
}

/** Clients do not notice the problems of a standby. */
export function ifServing(view: DirectorView, impact: Impact): Impact {
  return holdsVips(view) ? impact : 'nothing yet'
}

/** The configured VIPs of one family; undefined if there are none. */
export function listVips({ instances }: DirectorView, family: 4 | 6): string[] | undefined {
  const all = instances.flatMap(({ expected }) => expected.vips.map(({ address }) => address))
  const own = all.filter(address => familyOf(address) === family)
  return own.length === 0 ? undefined : own
}
