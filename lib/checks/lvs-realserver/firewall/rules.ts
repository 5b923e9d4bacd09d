import { makeReporter } from '#core/finding.ts'
import type { Rules } from '#core/rule.ts'
import { firewallRules } from '#shared/firewall/rules.ts'

const onRealServer = { clients: 'some fail', breaks: ['program'] } as const
const blocking = { ...onRealServer, cases: { 'if clients connect': 'WARNING' } } as const

export const filterRules = {
  'firewall-refuses': { ...firewallRules['firewall-refuses'], ...blocking },
  firewall: { ...firewallRules.firewall, ...blocking },
  'firewall-limit': { ...firewallRules['firewall-limit'], ...onRealServer },
  'firewall-unreadable': firewallRules['firewall-unreadable'],
} as const satisfies Rules

export const report = makeReporter(filterRules)
