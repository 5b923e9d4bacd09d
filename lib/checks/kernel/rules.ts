import type { Rules } from '../../core/rule.ts'

/** The table of each check adds what the rule breaks there. */
export const slowLinkRules = {
  'slow-link': {
    state: 'WARNING',
    clients: 'slow',
    when: 'an interface of the service has half duplex, or somebody has limited it with tc',
    reads: ['ip address', 'link speed'],
  },
} as const satisfies Rules
