import type { Rules } from '@lvs/host/findings'
import { makeReporter } from '#core/finding.ts'
import { minorRisk } from '#core/rule-defaults.ts'

export const onDirectorRules = {
  'standby-unready': {
    ...minorRisk,
    traits: ['cannot take over'],
    when: 'with --local-service: this director does not have the VIP, and could not serve its clients after a failover',
  },
} as const satisfies Rules

export const report = makeReporter(onDirectorRules)
