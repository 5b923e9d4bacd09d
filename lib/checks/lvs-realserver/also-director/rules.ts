import type { Rules } from '@lvs/host/findings'
import { makeReporter } from '#core/finding.ts'

// Fields of a rule. `breaks`: the components that fail because of it.

export const alsoDirectorRules = {
  'director-loop': {
    state: 'WARNING',
    basis: 'inferred',
    cases: { 'if requests loop': 'CRITICAL' },
    breaks: ['delivery'],
    when: 'this host is also a backup director, and sends or may send requests back to the active one',
  },
} as const satisfies Rules

export const report = makeReporter(alsoDirectorRules)
