import type { Rules } from '@lvs/host/findings'
import { makeReporter } from '#core/finding.ts'
import { inferredOutage, majorRisk, unknownRuleDefaults } from '#core/rule-defaults.ts'

// Fields of a rule. `breaks`: the components that fail because of it. `blames`: the kinds of host settings behind it.

export const interfaceRules = {
  'link-down': {
    ...inferredOutage,
    breaks: ['host'],
    blames: ['link'],
    when: 'the interface to the directors is down or has no link or no ARP, or lo is down',
  },
  'address-twice': {
    ...majorRisk,
    breaks: ['host'],
    when: 'another host has the IPv6 address of this real server too',
  },
  'addresses-unreadable': {
    ...unknownRuleDefaults,
    when: 'the check cannot read the addresses or routes of this host',
  },
} as const satisfies Rules

export const report = makeReporter(interfaceRules)
