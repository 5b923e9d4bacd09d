import type { Rules } from '@lvs/host/findings'
import { makeReporter } from '#core/finding.ts'
import { majorRisk } from '#core/rule-defaults.ts'

// Fields of a rule. `breaks`: the components that fail because of it. `explains`: the rules that it causes. `blames`: the kinds
// of host settings behind it.

/** A key of `cases` in a rule. A judge passes it to `report`, and the finding gets the state of that case. */
export const ifArpRulesUnknown = 'if the check cannot read firewall rules that may suppress the answers'

export const arpRules = {
  'arp-answers': {
    ...majorRisk,
    cases: {
      'if the VIP is from another network': 'WARNING',
      [ifArpRulesUnknown]: 'UNKNOWN',
    },
    breaks: ['address', 'sole owner', 'VIP'],
    explains: ['stale-neighbour'],
    blames: ['sysctl', 'address'],
    sysctl: '.arp_',
    when: 'this host answers ARP or NDP for a VIP, or announces it: arp_ignore or arp_announce is wrong, or the VIP is not on lo, and no rule of arptables or nft prevents it',
  },
  'arp-silent': {
    state: 'WARNING',
    basis: 'risk',
    breaks: ['host'],
    blames: ['sysctl'],
    when: 'arp_ignore is 8: this host does not answer ARP, not even for its own address',
  },
} as const satisfies Rules

export const report = makeReporter(arpRules)
