import type { Rules } from '@lvs/host/findings'
import { makeReporter } from '#core/finding.ts'
import { inferredOutage } from '#core/rule-defaults.ts'

// Fields of a rule. `breaks`: the components that fail because of it. `explains`: the rules that it causes. `blames`: the kinds
// of host settings behind it.

/** A key of `cases` in a rule. A judge passes it to `report`, and the finding gets the state of that case. */
export const ifRedirectUnknown = 'if firewall rules that the check does not know may redirect the packets'

export const vipRules = {
  'vip-not-bound': {
    ...inferredOutage,
    cases: { [ifRedirectUnknown]: 'UNKNOWN' },
    clients: 'some fail',
    breaks: ['delivery'],
    blames: ['address'],
    when: 'DR, TUN: the VIP is missing from this host and no rule redirects it, but the service runs or its port is unknown',
  },
  drained: {
    state: 'WARNING',
    basis: 'risk',
    breaks: ['program'],
    explains: ['service-down'],
    traits: ['absence'],
    when: 'DR, TUN: the service is stopped and the VIP is missing, as after a planned removal',
  },
  'vip-netmask': {
    state: 'WARNING',
    basis: 'inferred',
    cases: { 'if answers to clients in that network get lost': 'CRITICAL' },
    breaks: ['host'],
    blames: ['address'],
    when: 'the VIP on lo has a prefix length from 1 to 31 (IPv6: below 128)',
  },
} as const satisfies Rules

export const report = makeReporter(vipRules)
