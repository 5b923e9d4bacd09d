import type { Refutation, Rules } from '@lvs/host/findings'
import { makeReporter } from '#core/finding.ts'
import { ifClientsConnect, inferredOutage, lintAdvice, minorRisk } from '#core/rule-defaults.ts'
import { firewallRefutation, firewallRules } from '#shared/firewall/rules.ts'

// Fields of a rule. `breaks`: the components that fail because of it. `explains`: the rules that it causes. `blames`: the kinds
// of host settings behind it. `refutedBy`: the client connections that contradict it.

/** A key of `cases` in a rule. A judge passes it to `report`, and the finding gets the state of that case. */
export const forDroppedAdverts = 'for dropped adverts (but CRITICAL if a MASTER can send none)'

/**
 * Working client connections only refute a finding about packets that every new connection needs (`first`, `forwarded`), and only
 * if it claims that all clients fail (`isTotal`). Clients may connect although other kinds of packets are dropped.
 */
const refutedBy: Refutation = {
  ...firewallRefutation,
  if: ({ packets }, isTotal) => isTotal && (packets === 'first' || packets === 'forwarded'),
}

const blocking = {
  refutedBy,
  cases: {
    'on a standby': 'WARNING',
    [ifClientsConnect]: 'WARNING',
    'if only ICMP errors are dropped': 'WARNING',
    'if only packets of the sync daemon are dropped': 'WARNING',
    [forDroppedAdverts]: 'WARNING',
  },
  breaks: ['arrival'],
  variants: {
    adverts: { breaks: ['adverts'] },
    'sync-daemon': { breaks: [], explains: ['sync-would-not-help'] },
  },
} as const

/** The rules for what the firewall of a director does to clients, health checks and adverts. */
export const filterRules = {
  ...firewallRules,
  'firewall-refuses': { ...firewallRules['firewall-refuses'], ...blocking },
  firewall: { ...firewallRules.firewall, ...blocking },
  'firewall-limit': { ...firewallRules['firewall-limit'], breaks: ['arrival'] },
  'firewall-allowlist': { ...firewallRules['firewall-allowlist'], breaks: ['arrival'] },
  'firewall-drops-fin': {
    ...minorRisk,
    blames: ['filter'],
    when: 'the firewall drops the FIN of each client as invalid, so connections through IPVS stay open',
  },
  'adverts-only-as-answers': {
    ...lintAdvice,
    breaks: [],
    when: 'the firewall lets in unicast adverts only after this director has sent one itself',
  },
  'mark-missing': {
    ...inferredOutage,
    cases: { 'on a standby': 'WARNING', [ifClientsConnect]: 'advice' },
    clients: 'all fail',
    breaks: ['forwarding'],
    blames: ['filter'],
    refutedBy: { of: 'services', although: () => 'the check finds no rule of the firewall that marks them' },
    when: 'no rule of the firewall sets the firewall mark of a virtual server, or only for a wrong interface, address or port',
  },
  'real-server-filtered': {
    state: 'WARNING',
    basis: 'risk',
    breaks: ['health check'],
    blames: ['filter'],
    traits: ['blocks servers'],
    when: 'the firewall drops the health checks of a real server',
  },
} as const satisfies Rules

export const report = makeReporter(filterRules)
