import { makeReporter } from '../../../core/finding.ts'
import type { Rules } from '../../../core/rule.ts'

export const settingsRules = {
  'settings-unreadable': {
    state: 'UNKNOWN',
    when: 'the check cannot read a kernel setting or the default route, or --interface names a missing interface',
    reads: ['sysctls', 'ip route'],
  },
} as const satisfies Rules

export const report = makeReporter(settingsRules)
