import { declareValues, type Refutation, type Rules } from '@lvs/host/findings'
import { unknownRuleDefaults } from '#core/rule-defaults.ts'

/** Where and how the firewall stops a packet. */
interface StopValues {
  readonly filterRule?: string
  readonly chain?: string
  readonly how?: string
  readonly to?: string
  readonly sendsTo?: string
  readonly mark?: number
  readonly packets?: string
  readonly blocks?: string
  readonly checksPass?: boolean
  readonly direction?: 'in' | 'out'
}

const blocking = {
  state: 'CRITICAL',
  basis: 'inferred',
  values: declareValues<StopValues>(),
  clients: 'all fail',
  blames: ['filter'],
} as const

/** How connections contradict a finding about a firewall rule. Each check adds which packets a connection proves to pass. */
export const firewallRefutation: Refutation = {
  of: 'services',
  although: ({ filterRule }) =>
    `the firewall seems to stop them${filterRule === undefined ? '' : ` (${filterRule})`}`,
}

/** What check_lvs_director and check_lvs_realserver report about the firewall. Their rule tables add the links to other rules. */
export const firewallRules = {
  'firewall-refuses': {
    ...blocking,
    when: 'a rule of the firewall drops packets of the service or VRRP adverts, or sends them elsewhere',
  },
  firewall: {
    ...blocking,
    when: 'the firewall drops everything that no rule allows, and has no rule for packets of the service or for VRRP adverts',
  },
  'firewall-limit': {
    state: 'WARNING',
    basis: 'inferred',
    clients: 'some fail',
    blames: ['filter'],
    when: 'the firewall drops a part of what ordinary clients send: because of a low limit, the size of packets, or by chance',
  },
  'firewall-allowlist': {
    state: 'WARNING',
    basis: 'inferred',
    clients: 'unknown',
    blames: ['filter'],
    when: 'the firewall drops all clients except those in an ipset or in a list of recent, which the check cannot read',
  },
  'firewall-unreadable': {
    ...unknownRuleDefaults,
    traits: ['unread firewall'],
    when: 'with --firewall: the check cannot read the rules of the firewall',
  },
} as const satisfies Rules
