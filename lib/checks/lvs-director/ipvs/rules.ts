import type { Rules } from '@lvs/host/findings'
import { makeReporter } from '#core/finding.ts'
import { ifClientsConnect, inferredOutage, minorRisk, unknownRuleDefaults } from '#core/rule-defaults.ts'
import { kernelRules } from '#shared/kernel/rules.ts'
import { softerCases } from '../downgrade-cases.ts'

// Fields of a rule. `shows`: the component whose failure it reports. `breaks`: the components that fail because of it.
// `explains`: the rules that it causes. `blames`: the kinds of host settings behind it. `refutedBy`: the client connections that
// contradict it.

/** A key of `cases` in a rule. A judge passes it to `report`, and the finding gets the state of that case. */
export const ifValueUnknown = 'if the check cannot read the current value'

/** The rules for the IPVS table, the sync daemon and the settings of the kernel. */
export const ipvsRules = {
  'ip-vs-missing': {
    ...inferredOutage,
    clients: 'all fail',
    breaks: ['keepalived', 'table', 'forwarding'],
    when: 'virtual servers are configured, but the kernel module ip_vs is not loaded',
  },
  'table-empty': {
    ...inferredOutage,
    cases: softerCases,
    clients: 'all fail',
    shows: 'table',
    breaks: ['table', 'forwarding'],
    when: 'virtual servers are configured, but the IPVS table is empty',
  },
  'table-unreadable': {
    ...unknownRuleDefaults,
    traits: ['unread table'],
    when: 'the check cannot read the IPVS table',
  },
  'ip-forward-off': {
    ...inferredOutage,
    cases: {
      [ifValueUnknown]: 'UNKNOWN',
      'if the table has another forwarding method': 'WARNING',
      [ifClientsConnect]: 'advice',
    },
    clients: 'all fail',
    breaks: ['NAT'],
    blames: ['sysctl'],
    sysctl: 'forward',
    refutedBy: { of: 'realServers', method: 'NAT', although: ({ setting }) => `${setting} is 0` },
    ifOtherMethod: 'would use NAT, but the kernel does not forward packets',
    when: 'real servers use NAT, but the kernel does not forward packets of their address family',
  },
  'sync-daemon-missing': {
    ...minorRisk,
    cases: { [ifValueUnknown]: 'UNKNOWN', ...softerCases },
    explains: ['sync-daemon-differs', 'sync-would-not-help'],
    when: 'lvs_sync_daemon is configured, but the IPVS sync daemon does not run in the expected role, or has another interface or ID',
  },
  'quiescent-template': {
    state: 'WARNING',
    basis: 'risk',
    blames: ['sysctl'],
    explains: ['clients-would-stay:persistence'],
    when: 'a virtual server uses persistence and inhibit_on_failure, but net.ipv4.vs.expire_quiescent_template is 0: clients stay on a failed real server',
  },
  'conntrack-full': {
    ...kernelRules['conntrack-full'],
    cases: { [ifValueUnknown]: 'UNKNOWN' },
    breaks: ['forwarding'],
  },
  'conntrack-drops': kernelRules['conntrack-drops'],
  'bond-link-lost': kernelRules['bond-link-lost'],
} as const satisfies Rules

export const report = makeReporter(ipvsRules)
