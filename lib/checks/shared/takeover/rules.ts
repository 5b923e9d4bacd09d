import type { Rules } from '@lvs/host/findings'
import { minorRisk } from '#core/rule-defaults.ts'

export const takeoverRules = {
  'takeover-unproven': {
    ...minorRisk,
    when: 'this standby lacks something that it needs as MASTER, and no run has seen its notify script set that up',
  },
} as const satisfies Rules

/** The value of --state with which the user declares that a failover sets the director up. */
export const takeoverDeclaration = { rule: 'takeover-unproven', state: 'OK' } as const
