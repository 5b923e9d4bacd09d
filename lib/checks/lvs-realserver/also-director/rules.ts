import { makeReporter } from '../../../core/finding.ts'
import type { Rules } from '../../../core/rule.ts'

export const alsoDirectorRules = {
  'director-loop': {
    state: 'WARNING',
    breaks: ['delivery'],
    when: 'this host is also a backup director, and may send requests back to the active one',
    reads: ['ip_vs table', 'sysctls'],
  },
} as const satisfies Rules

export const report = makeReporter(alsoDirectorRules)
