import { makeReporter } from '#core/finding.ts'
import type { Rules } from '#core/rule.ts'
import { packetFilterRules } from '#shared/packet-filter/rules.ts'

const onRealServer = { clients: 'some fail', breaks: ['program'] } as const
const blocking = { ...onRealServer, cases: { 'if clients connect': 'WARNING' } } as const

export const filterRules = {
  'firewall-refuses': { ...packetFilterRules['firewall-refuses'], ...blocking },
  firewall: { ...packetFilterRules.firewall, ...blocking },
  'firewall-limit': { ...packetFilterRules['firewall-limit'], ...onRealServer },
  'firewall-unreadable': packetFilterRules['firewall-unreadable'],
} as const satisfies Rules

export const report = makeReporter(filterRules)
