import type { ConfigRules } from '../config-rule.ts'

/** Problems of a bfd_instance: lib/host/keepalived-conf/bfd. `breaks` lists the cluster components that fail because of one. */
export const bfdRules = {
  'bfd-instance-lost': {
    state: 'CRITICAL',
    breaks: ['tracker'],
    when: 'a bfd_instance has no neighbour, an invalid one, or is defined twice, so keepalived ignores it',
  },
  'bfd-value': {
    state: 'WARNING',
    breaks: [],
    when: 'keepalived does not accept a value of a bfd_instance',
  },
} as const satisfies ConfigRules
