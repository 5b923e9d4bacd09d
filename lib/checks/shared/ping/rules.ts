import { declareValues, type Rules } from '@lvs/host/findings'
import { makeReporter } from '#core/finding.ts'
import { unknownRuleDefaults } from '#core/rule-defaults.ts'

/** The common fields of symptoms of a VIP. `breaks` is empty: ping is not the service, so they explain no failing service. */
const ofVip = { basis: 'observed', shows: 'VIP', breaks: [] } as const

/** What a ping of any host can show: check_lvs_realserver has these rules too, with its own links. */
export const hostRules = {
  'no-reply': {
    values: declareValues<{
      sent?: number
      answersArp?: boolean
      oldMac?: string
      macs?: string
      namesCause?: boolean
    }>(),
    ...ofVip,
    state: 'CRITICAL',
    traits: ['silent host', 'absence'],
    when: 'the target answered no packet, and no router reported why',
  },
  unreachable: {
    ...ofVip,
    state: 'CRITICAL',
    traits: ['silent host', 'absence'],
    when: 'a router or this host reports that the target is unreachable, and no packet was answered',
  },
  loss: { ...ofVip, state: 'range', when: 'the packet loss reaches a threshold' },
  slow: {
    ...ofVip,
    state: 'range',
    when: 'the average round trip time reaches a threshold',
  },
  duplicates: {
    ...ofVip,
    state: 'WARNING',
    when: 'a packet was answered more than once: two hosts have the address',
  },
  'name-not-resolved': { ...unknownRuleDefaults, when: 'the host name cannot be resolved' },
  'no-ping': { ...unknownRuleDefaults, when: 'ping is not installed on this host' },
  'not-permitted': {
    ...unknownRuleDefaults,
    when: 'this user or this host is not allowed to send the packets',
  },
  'ping-hung': { ...unknownRuleDefaults, when: 'ping did not end before the deadline' },
  'ping-failed': { ...unknownRuleDefaults, when: 'ping failed, or its output is not understood' },
} as const satisfies Rules

export const pingRules = {
  ...hostRules,
  'asked-itself': {
    ...unknownRuleDefaults,
    when: 'this host has the VIP itself, so the ping did not leave it',
  },
  'own-network': {
    ...unknownRuleDefaults,
    when: 'the VIP does not answer, because of this host: its route, its router, its neighbour entry or its firewall',
    shows: 'holder',
    breaks: [],
  },
  'no-targets': {
    ...unknownRuleDefaults,
    when: 'keepalived.conf cannot be read or contains no VIP, or the deadline is too short for all VIPs',
  },
} as const satisfies Rules

/** The rule `asked-itself` for check_lvs_director and check_lvs_realserver with -H. */
export const askedItselfAsHost = {
  ...pingRules['asked-itself'],
  cases: {
    'if the address is on a network interface, and so may be a second address of this host': 'advice',
  },
  when: 'the address looks like a VIP of this host, so the check has only tested this host',
} as const

export const report = makeReporter(pingRules)
