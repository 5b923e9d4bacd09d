import { type Rules, unknownRuleDefaults } from '#core/rule.ts'

const programs = ['arping', 'ndisc6', 'tcpdump'] as const

/** The name of a case that a judge selects. */
export const ifPackageUnavailable = 'if the package of the program was not available during the installation'

/** The rules for a check that cannot find out which hosts hold a VIP. */
export const requestRules = {
  'not-permitted': {
    ...unknownRuleDefaults,
    when: 'this user may not send requests, or may not listen for adverts',
    reads: programs,
  },
  'no-program': {
    ...unknownRuleDefaults,
    cases: { [ifPackageUnavailable]: 'advice' },
    when: 'arping, ndisc6 or tcpdump is not installed',
    reads: programs,
  },
  'cannot-ask': {
    ...unknownRuleDefaults,
    when: 'arping, ndisc6, tcpdump or ip failed or was not understood, or --listen is too short to hear three adverts',
    reads: [...programs, 'ip address'],
  },
  'off-link': {
    ...unknownRuleDefaults,
    traits: ['lost packets'],
    when: 'this host is not in the network of the VIP, and routers do not forward ARP',
    reads: ['ip route get', 'ip address'],
  },
  'no-link-to-vip': {
    ...unknownRuleDefaults,
    when: 'the interface of this host in the network of the VIP is down',
    reads: ['ip address'],
  },
  'nothing-to-ask': {
    ...unknownRuleDefaults,
    shows: 'file',
    breaks: [],
    when: 'keepalived.conf cannot be read or has no VIP',
    reads: ['keepalived.conf'],
  },
  'file-unreadable': {
    ...unknownRuleDefaults,
    when: 'a file of --peer or --neighbour cannot be read',
    reads: ['peer and backups'],
  },
} as const satisfies Rules
