import { declareValues, type Rules } from '@lvs/host/findings'
import { inferredOutage, minorRisk, unknownRuleDefaults } from '#core/rule-defaults.ts'

// Fields of a rule. `shows`: the component whose failure it reports. `breaks`: the components that fail because of it.
// `explains`: the rules that it causes. `blames`: the kinds of host settings behind it.

interface DuplicateValues {
  readonly address?: string
  readonly interface?: string
  readonly macs?: string
  readonly senders?: string
  readonly vrid?: number
  readonly requests?: number
  readonly dadFailed?: boolean
  readonly isRealServer?: boolean
}

/** The rules about which hosts respond for a VIP. */
export const answerRules = {
  'vip-unanswered': {
    ...inferredOutage,
    clients: 'all fail',
    shows: 'holder',
    breaks: ['VIP'],
    when: 'no host answers for the VIP, in two rounds of requests: no director is MASTER',
  },
  'split-brain': {
    state: 'CRITICAL',
    basis: 'observed',
    values: declareValues<DuplicateValues>(),
    clients: 'some fail',
    shows: 'sole owner',
    breaks: ['VIP', 'roles'],
    explains: ['log-errors:two-masters', 'log-errors:equal-priority', 'log-errors:two-owners'],
    when: 'two directors answer for a VIP, or both keep sending VRRP adverts for it. Without --director: two hosts answer',
  },
  'realserver-answers': {
    state: 'CRITICAL',
    basis: 'observed',
    clients: 'some fail',
    shows: 'address',
    breaks: ['VIP'],
    explains: ['vip-duplicate', 'log-errors:duplicate-address'],
    blames: ['address'],
    when: 'a real server answers for the VIP, so clients bypass the director',
  },
  'address-conflict': {
    state: 'CRITICAL',
    basis: 'observed',
    clients: 'some fail',
    shows: 'address',
    breaks: ['VIP', 'content'],
    explains: ['vip-duplicate', 'log-errors:duplicate-address'],
    when: 'a host answers for the VIP that is neither a director nor a real server',
  },
  'duplicate-on-holder': {
    state: 'CRITICAL',
    basis: 'observed',
    values: declareValues<DuplicateValues>(),
    cases: { 'on a real server': 'UNKNOWN' },
    clients: 'some fail',
    shows: 'sole owner',
    breaks: ['VIP', 'content'],
    when: 'this host holds the VIP, but another host answers for it too, or the kernel found a duplicate (IPv6)',
  },
  'stale-neighbour': {
    state: 'WARNING',
    basis: 'risk',
    breaks: ['VIP'],
    values: declareValues<{ entry: string; oldMac: string; macs: string; interface: string }>(),
    when: 'this host sent packets for the VIP to a wrong MAC: it missed the gratuitous ARP of a failover (IPv6: the unsolicited neighbour advertisement), or a wrong host answered before',
  },
  'unexpected-owner': {
    ...minorRisk,
    shows: 'roles',
    traits: ['unexpected role'],
    when: 'another director than that of --owner holds the VIP',
  },
  'hand-over': {
    ...unknownRuleDefaults,
    shows: 'sole owner',
    breaks: ['VIP'],
    when: 'two hosts answer one after the other, as in a failover, and a second round of requests is unclear too or does not fit into the time limit',
  },
  'director-unknown': {
    ...unknownRuleDefaults,
    when: 'a host answers that may be a director whose MAC is unknown. With --owner: all directors share a virtual MAC, and no adverts show which one is MASTER',
  },
  'no-such-director': {
    ...unknownRuleDefaults,
    when: '--owner names a director that the check does not know',
  },
} as const satisfies Rules
