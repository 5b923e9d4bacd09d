import type { Rules } from '@lvs/host/findings'
import { majorRisk, minorRisk, unknownRuleDefaults } from '#core/rule-defaults.ts'

export const ifNoDirectorAnswers: string = 'if no director answers'

/** The rules that only `--remote` reports. */
export const remoteRules = {
  'health-check-fails': {
    ...majorRisk,
    cases: { [ifNoDirectorAnswers]: 'WARNING' },
    when: 'with --remote: a real server fails a health check of the monitoring host, and no director is known to have removed it',
  },
  'not-in-cluster': {
    ...minorRisk,
    when: 'with --remote: no director has this pool or this real server in its configuration',
  },
  'pools-unknown': {
    ...unknownRuleDefaults,
    when: 'with --remote: no director reports its pools, and no health check shows the state',
  },
} as const satisfies Rules
