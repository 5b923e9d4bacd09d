import type { Rules } from '../../../core/rule.ts'

/** This host's neighbour entry of a VIP. */
export const neighbourEntryRules = {
  'stale-neighbour': {
    state: 'WARNING',
    breaks: ['VIP'],
    when: 'this host sent packets for the VIP to a wrong MAC: it missed the gratuitous ARP of a failover (IPv6: the unsolicited neighbour advertisement), or a wrong host answered before',
    reads: ['ip neighbour', 'arping', 'ndisc6'],
  },
} as const satisfies Rules
