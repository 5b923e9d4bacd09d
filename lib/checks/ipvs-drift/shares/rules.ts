import type { Rules } from '@lvs/host/findings'
import { lintAdvice, minorRisk } from '#core/rule-defaults.ts'

/** The name of a case that a judge selects. */
export const ifSettingExplains = 'if a setting in keepalived.conf explains the imbalance'

/** The rules for how the connections are spread over real servers that work. */
export const shareRules = {
  'share-uneven': {
    ...minorRisk,
    cases: { [ifSettingExplains]: 'advice' },
    when: 'one real server has nearly all connections, although the scheduler should share them',
  },
  'drained-for-long': {
    ...lintAdvice,
    breaks: [],
    when: 'a real server has weight 0 in a file that has not changed for three days',
  },
} as const satisfies Rules
