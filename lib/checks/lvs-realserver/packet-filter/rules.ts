import { makeReporter } from '../../../core/finding.ts'
import type { Rules } from '../../../core/rule.ts'
import { packetFilterRules } from '../../packet-filter/rules.ts'

const onRealServer = { clients: 'some fail', breaks: ['program'] } as const

export const filterRules = {
  'firewall-refuses': { ...packetFilterRules['firewall-refuses'], ...onRealServer },
  firewall: { ...packetFilterRules.firewall, ...onRealServer },
  'firewall-limit': { ...packetFilterRules['firewall-limit'], ...onRealServer },
  'firewall-unreadable': packetFilterRules['firewall-unreadable'],
} as const satisfies Rules

export const report = makeReporter(filterRules)
