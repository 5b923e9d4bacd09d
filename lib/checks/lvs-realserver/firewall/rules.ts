import type { Refutation, Rules } from '@lvs/host/findings'
import { makeReporter } from '#core/finding.ts'
import { ifClientsConnect } from '#core/rule-defaults.ts'
import { firewallRefutation, firewallRules } from '#shared/firewall/rules.ts'

// Fields of a rule. `breaks`: the components that fail because of it. `refutedBy`: the client connections that contradict it.

/** A client connection shows nothing about health checks, and a director may know the MAC of this host already. */
const refutedBy: Refutation = {
  ...firewallRefutation,
  if: ({ blocks }) => blocks === 'request' || blocks === 'answer' || blocks === 'tunnel',
}

const onRealServer = { clients: 'some fail', breaks: ['program'] } as const
const blocking = {
  ...onRealServer,
  refutedBy,
  cases: { [ifClientsConnect]: 'WARNING' },
} as const

export const filterRules = {
  'firewall-refuses': { ...firewallRules['firewall-refuses'], ...blocking },
  firewall: { ...firewallRules.firewall, ...blocking },
  'firewall-limit': { ...firewallRules['firewall-limit'], ...onRealServer },
  'firewall-allowlist': { ...firewallRules['firewall-allowlist'], breaks: ['program'] },
  'firewall-unreadable': firewallRules['firewall-unreadable'],
} as const satisfies Rules

export const report = makeReporter(filterRules)
