import type { Rules } from '@lvs/host/findings'

export const testRules = {
  'keepalived-says': {
    state: 'WARNING',
    basis: 'lint',
    breaks: [],
    when: 'keepalived -t reports something that no other rule reports',
  },
  'keepalived-test-failed': {
    state: 'UNKNOWN',
    basis: 'lint',
    when: 'keepalived -t could not run or did not end',
  },
} as const satisfies Rules
