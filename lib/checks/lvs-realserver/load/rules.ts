import type { Rules } from '@lvs/host/findings'
import { makeReporter } from '#core/finding.ts'
import { unknownRuleDefaults } from '#core/rule-defaults.ts'

export const loadRules = {
  load: {
    state: 'range',
    basis: 'risk',
    when: 'the load average per core is outside the range of -w or -c',
  },
  'load-unreadable': {
    ...unknownRuleDefaults,
    when: 'with -w or -c: the check cannot read the load',
  },
} as const satisfies Rules

export const report = makeReporter(loadRules)
