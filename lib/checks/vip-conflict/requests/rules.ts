import type { Rules } from '@lvs/host/findings'
import { unknownRuleDefaults } from '#core/rule-defaults.ts'

// Fields of a rule. `shows`: the component whose failure it reports. `breaks`: the components that fail because of it.

/** A key of `cases` in a rule. A judge passes it to `report`, and the finding gets the state of that case. */
export const ifPackageUnavailable = 'if the package of the program was not available during the installation'

/** The rules for a check that cannot find out which hosts hold a VIP. */
export const requestRules = {
  'not-permitted': {
    ...unknownRuleDefaults,
    when: 'this user may not send requests, or may not listen for adverts',
  },
  'no-program': {
    ...unknownRuleDefaults,
    cases: { [ifPackageUnavailable]: 'advice' },
    when: 'arping, ndisc6 or tcpdump is not installed',
  },
  'cannot-ask': {
    ...unknownRuleDefaults,
    when: 'arping, ndisc6, tcpdump or ip failed or was not understood, or --listen is too short to hear three adverts',
  },
  'off-link': {
    ...unknownRuleDefaults,
    traits: ['lost packets'],
    when: 'this host is not in the network of the VIP, and routers do not forward ARP',
  },
  'no-link-to-vip': {
    ...unknownRuleDefaults,
    when: 'the interface of this host in the network of the VIP is down',
  },
  'nothing-to-ask': {
    ...unknownRuleDefaults,
    shows: 'file',
    breaks: [],
    when: 'keepalived.conf cannot be read or has no VIP',
  },
  'file-unreadable': {
    ...unknownRuleDefaults,
    when: 'a file of --peer or --neighbour cannot be read',
  },
} as const satisfies Rules
