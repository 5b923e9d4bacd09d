import { declareValues, type Rules } from '@lvs/host/findings'
import { makeReporter } from '#core/finding.ts'
import { inferredOutage, unknownRuleDefaults } from '#core/rule-defaults.ts'
import { ifRedirectUnknown } from '../vips/rules.ts'

// Fields of a rule. `breaks`: the components that fail because of it. `blames`: the kinds of host settings behind it.

export const serviceRules = {
  'service-down': {
    ...inferredOutage,
    values: declareValues<{ ports?: string; unit?: string; error?: string; checksPass?: boolean }>(),
    cases: { [ifRedirectUnknown]: 'UNKNOWN' },
    breaks: ['program'],
    traits: ['absence', 'no socket', 'of program'],
    blames: ['listener', 'proxy'],
    when: 'nothing listens on a port of the service, or on the port to which the firewall redirects it',
  },
  'not-accepted': {
    state: 'WARNING',
    basis: 'observed',
    values: declareValues<{ ports?: string; waiting?: number; dropped?: number }>(),
    clients: 'slow',
    breaks: ['program'],
    traits: ['of program'],
    when: 'connections to the service wait for two seconds or longer because it hangs or is overloaded, or half-open ones fill its backlog',
  },
  'service-not-on-vip': {
    ...inferredOutage,
    clients: 'some fail',
    breaks: ['program'],
    traits: ['no socket', 'of program'],
    blames: ['listener', 'proxy'],
    when: 'the service listens on other addresses, but not on the VIP (NAT: not on the address of the real server)',
  },
  'health-port-closed': {
    ...inferredOutage,
    breaks: ['program'],
    blames: ['listener'],
    when: 'the service listens for clients, but nothing listens where the health checks of the directors connect',
  },
  'sockets-unreadable': {
    ...unknownRuleDefaults,
    when: 'the check cannot read which ports are open',
  },
} as const satisfies Rules

/** Makes a finding of a rule about the service on a real server. */
export const report = makeReporter(serviceRules)
