import { makeReporter } from '../../../core/finding.ts'
import type { Rules } from '../../../core/rule.ts'
import { packetFilterRules } from '../../packet-filter/rules.ts'

/** What the packet filter of a director does to clients and health checks. */
export const filterRules = {
  ...packetFilterRules,
  'mark-missing': {
    state: 'CRITICAL',
    when: 'no rule of the packet filter sets the firewall mark of a virtual server, or only for a wrong interface, address or port',
    reads: ['packet filter', 'keepalived.conf'],
  },
  'real-server-filtered': {
    state: 'WARNING',
    when: 'the packet filter drops the health checks of a real server',
    reads: ['packet filter', 'keepalived.conf'],
  },
} as const satisfies Rules

export const report = makeReporter(filterRules)
