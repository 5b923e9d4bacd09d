import { makeReporter } from '../../../core/finding.ts'
import type { Rules } from '../../../core/rule.ts'

export const arpRules = {
  'arp-answers': {
    state: 'CRITICAL',
    breaks: ['address', 'sole holder', 'VIP'],
    explains: ['stale-neighbour'],
    when: 'this host answers ARP or NDP for a VIP, or announces it: arp_ignore or arp_announce is wrong, or the VIP is not on lo',
    reads: ['ip address', 'sysctls'],
  },
  'arp-silent': {
    state: 'WARNING',
    breaks: ['host'],
    when: 'arp_ignore is 8: this host does not answer ARP, not even for its own address',
    reads: ['sysctls'],
  },
} as const satisfies Rules

export const report = makeReporter(arpRules)
