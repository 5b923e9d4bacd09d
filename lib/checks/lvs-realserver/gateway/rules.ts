import { makeReporter } from '../../../core/finding.ts'
import type { Rules } from '../../../core/rule.ts'

export const gatewayRules = {
  gateway: {
    state: 'WARNING',
    clients: 'some fail',
    breaks: ['gateway', 'reach'],
    when: 'NAT: the default route does not lead to the director, or does not follow a failover',
    reads: ['ip route', 'ip neighbour'],
  },
} as const satisfies Rules

export const report = makeReporter(gatewayRules)
