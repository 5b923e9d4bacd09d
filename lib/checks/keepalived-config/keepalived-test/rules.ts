import { makeReporter } from '../../../core/finding.ts'
import type { Rules } from '../../../core/rule.ts'

/** What `keepalived -t` reports. */
export const testRules = {
  'keepalived-says': {
    state: 'WARNING',
    breaks: [],
    when: 'keepalived -t reports something that no other rule reports',
    reads: ['keepalived -t'],
  },
  'keepalived-test-failed': {
    state: 'UNKNOWN',
    when: 'keepalived -t could not run or did not end',
    reads: ['keepalived -t'],
  },
} as const satisfies Rules

export const report = makeReporter(testRules)
