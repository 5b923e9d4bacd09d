import { type Action, look } from '../../core/action.ts'
import { familyOf } from '../../core/address.ts'
import { quoteWord } from '../../core/shell-word.ts'
import { sysctlName } from '../../parsers/host/arp-settings.ts'

/** The assignment for sysctl that doubles the connection tracking table. */
export function largerConntrack(limit: number): string {
  return `net.netfilter.nf_conntrack_max=${limit * 2}`
}

export const listConntrack: Action = look('Find out what fills it', 'conntrack -L')

/** The assignment for sysctl that accepts packets whose sender has any route. */
export function looseRpFilter(link: string): string {
  return `${sysctlName(4, link, 'rp_filter')}=2`
}

export function neighbourRemoval(address: string, link: string): string {
  return `ip neigh del ${address} dev ${quoteWord(link)}`
}

export function mtuReset(link: string): string {
  return `ip link set ${quoteWord(link)} mtu 1500`
}

/** The program for the routes to an address. */
export function ipFor(address: string): string {
  return familyOf(address) === 6 ? 'ip -6' : 'ip'
}
