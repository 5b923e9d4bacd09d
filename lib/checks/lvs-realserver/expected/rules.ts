import type { Rules } from '@lvs/host/findings'
import { makeReporter } from '#core/finding.ts'
import { unknownRuleDefaults } from '#core/rule-defaults.ts'

export const expectedRules = {
  'no-entry': {
    ...unknownRuleDefaults,
    when: 'keepalived.conf has no real server with an address of this host',
  },
  'mark-without-vip': {
    ...unknownRuleDefaults,
    when: 'keepalived.conf uses a firewall mark for this host, and neither --vip nor the addresses of this host show its VIPs',
  },
  'too-many': {
    ...unknownRuleDefaults,
    when: 'this host has too many services, so the check skips some',
  },
  'config-unreadable': {
    ...unknownRuleDefaults,
    when: 'the check cannot read keepalived.conf',
  },
} as const satisfies Rules

export const report = makeReporter(expectedRules)
