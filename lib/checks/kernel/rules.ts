import type { Rules } from '../../core/rule.ts'

/** What the kernel of a director or of a real server may do wrong. The table of each check adds the links. */
export const kernelRules = {
  'slow-link': {
    state: 'WARNING',
    clients: 'slow',
    when: 'an interface of the service has half duplex, or somebody has limited it with tc',
    reads: ['ip address', 'link speed'],
  },
  'conntrack-full': {
    state: 'range',
    when: 'the connection tracking table of the kernel is nearly full',
    reads: ['sysctls'],
  },
} as const satisfies Rules
