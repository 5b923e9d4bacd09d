import { declareValues, type Rules } from '@lvs/host/findings'
import { makeReporter } from '#core/finding.ts'
import { ifClientsConnect, inferredOutage } from '#core/rule-defaults.ts'
import { mayBeFirewall } from '#shared/firewall/facts.ts'
import { conntrackLimits } from '#shared/kernel/facts.ts'
import { kernelRules } from '#shared/kernel/rules.ts'

// Fields of a rule. `breaks`: the components that fail because of it. `blames`: the kinds of host settings behind it.
// `refutedBy`: the client connections that contradict it.

// Keys of `cases` in the rules. A judge passes one to `report`, and the finding gets the state of that case.
export const ifFewClients = 'if fewer than half of the clients are affected'
export const ifLostLater = 'if the answers get lost after they leave this host'

interface PathValues {
  readonly cause?: string
  readonly address?: string
  readonly client?: string
  readonly clients?: number
  readonly dropped?: number
  readonly family?: number
  readonly gateway?: string
  readonly interface?: string
  readonly leavesBy?: string
  readonly rpFilter?: number
}

export const pathRules = {
  'rp-filter': {
    ...inferredOutage,
    values: declareValues<PathValues>(),
    cases: {
      [ifFewClients]: 'WARNING',
      [ifClientsConnect]: 'WARNING',
    },
    clients: 'some fail',
    breaks: ['delivery'],
    traits: ['way back'],
    blames: ['sysctl', 'route'],
    sysctl: 'rp_filter',
    refutedBy: {
      of: 'vips',
      although: values =>
        `rp_filter is ${values.rpFilter} on ${values.interface}: the directors may not use this tunnel`,
    },
    when: 'rp_filter drops packets from clients, because the route to them leads to another interface (TUN: because they come from the tunnel)',
  },
  'short-ttl': {
    ...inferredOutage,
    clients: 'some fail',
    breaks: ['delivery'],
    blames: ['sysctl'],
    when: 'the TTL of this host is so low that its answers do not reach clients',
  },
  'no-route-back': {
    ...inferredOutage,
    values: declareValues<PathValues>(),
    cases: {
      [ifFewClients]: 'WARNING',
      [ifLostLater]: 'WARNING',
    },
    clients: 'some fail',
    breaks: ['host'],
    traits: ['way back'],
    blames: ['route'],
    variants: { unconfirmed: { breaks: ['host'], hiddenCauses: mayBeFirewall() } },
    when: 'DR, TUN: answers do not reach clients, because a route, a rule or a gateway leads nowhere',
  },
  vrf: {
    ...inferredOutage,
    cases: { [ifFewClients]: 'WARNING' },
    clients: 'some fail',
    breaks: ['delivery'],
    traits: ['way back'],
    blames: ['link'],
    when: 'the interface to the directors belongs to a VRF, but the VIP does not',
  },
  'ipv6-off': {
    ...inferredOutage,
    clients: 'some fail',
    breaks: ['program'],
    blames: ['sysctl', 'link'],
    when: 'IPv6 is disabled on this host, or the MTU is too small for it, but services need it',
  },
  'slow-link': { ...kernelRules['slow-link'], breaks: ['delivery'] },
  'no-files': {
    ...inferredOutage,
    cases: { 'while some descriptors are free': 'WARNING' },
    clients: 'some fail',
    breaks: ['program'],
    traits: ['of program'],
    blames: ['program'],
    when: 'a process of the service has fewer than 10 % of its file descriptors free; only root can see this',
  },
  'conntrack-full': {
    ...kernelRules['conntrack-full'],
    breaks: ['host'],
    when: `the connection tracking table is fuller than ${conntrackLimits.warning} % (${conntrackLimits.critical} %: CRITICAL)`,
  },
  'conntrack-drops': kernelRules['conntrack-drops'],
  'bond-link-lost': kernelRules['bond-link-lost'],
} as const satisfies Rules

export const report = makeReporter(pathRules)
