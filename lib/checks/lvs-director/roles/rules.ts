import { declareValues, type Rules } from '@lvs/host/findings'
import type { VrrpState } from '@lvs/host/log'
import { makeReporter } from '#core/finding.ts'
import { inferredOutage, lintAdvice, majorRisk, minorRisk, unknownRuleDefaults } from '#core/rule-defaults.ts'
import { softerCases } from '../downgrade-cases.ts'

// Fields of a rule. `shows`: the component whose failure it reports. `breaks`: the components that fail because of it.
// `explains`: the rules that it causes. `blames`: the kinds of host settings behind it.

interface ScriptValues {
  readonly seconds?: number
  readonly isFault?: boolean
  readonly logged?: string
  readonly program?: string
  readonly holder?: 'nobody' | 'this host' | 'another host'
}

/** The rules about VRRP instances, their VIPs and their tracked scripts. */
export const rolesRules = {
  'vip-bound-without-keepalived': {
    ...inferredOutage,
    clients: 'unknown',
    breaks: ['keepalived', 'sole owner'],
    explains: ['failed-server-used'],
    traits: ['absence'],
    when: 'keepalived is not running, but this host still has a VIP, which the other director takes too',
  },
  'interface-down': {
    ...majorRisk,
    cases: softerCases,
    shows: 'interface',
    breaks: ['interface', 'way', 'reach'],
    explains: ['no-link-to-vip', 'off-link'],
    blames: ['link'],
    when: 'an interface that an instance uses or tracks does not exist, is down or has no carrier',
  },
  'vip-partly-bound': {
    ...inferredOutage,
    traits: ['contradicts role'],
    cases: softerCases,
    clients: 'all fail',
    breaks: ['holder'],
    when: 'this host has only some of the VIPs of an instance',
  },
  'sync-group-torn': {
    ...majorRisk,
    cases: softerCases,
    shows: 'roles',
    breaks: ['NAT'],
    when: 'some instances of a vrrp_sync_group are MASTER here and others are BACKUP',
  },
  'vip-missing-on-master': {
    ...inferredOutage,
    traits: ['contradicts role'],
    clients: 'all fail',
    breaks: ['holder'],
    when: 'an instance is MASTER according to the log, but all of its VIPs are missing',
  },
  'vip-missing': {
    ...inferredOutage,
    cases: softerCases,
    clients: 'some fail',
    breaks: ['arrival', 'holder'],
    variants: { quorum: { shows: 'pool', breaks: ['arrival', 'holder'] } },
    when: 'keepalived.conf has no VRRP instance, and the address of a virtual server is neither on an interface nor in a local route',
    silence: 'keepalived fills the table and checks the real servers, whether the VIP is here or not.',
  },
  'vip-bound-on-backup': {
    ...inferredOutage,
    values: declareValues<{ role?: VrrpState; interface?: string; seconds?: number }>(),
    clients: 'unknown',
    breaks: ['sole owner', 'health check'],
    explains: ['real-server-unroutable'],
    when: 'an instance is not MASTER according to the log, but this host still has some of its VIPs',
  },
  'vip-duplicate': {
    ...inferredOutage,
    clients: 'all fail',
    breaks: ['holder'],
    when: 'the kernel has disabled an IPv6 VIP, because another host uses it',
  },
  'vrid-taken': {
    ...inferredOutage,
    clients: 'all fail',
    breaks: ['instance'],
    when: 'another host is MASTER with the virtual_router_id of an instance, but no host answers for its VIPs',
  },
  'vips-differ': {
    ...lintAdvice,
    when: 'the MASTER of an instance has sent adverts with other VIPs than this director has, but no VIP is known to be lost',
  },
  'no-takeover': {
    ...inferredOutage,
    values: declareValues<ScriptValues>(),
    clients: 'all fail',
    shows: 'tracker',
    when: 'a tracked script fails here, but no other director has taken over: either the VIPs are still here, or they do not answer',
  },
  'script-failed': {
    state: 'WARNING',
    basis: 'risk',
    values: declareValues<ScriptValues>(),
    shows: 'tracker',
    when: 'a tracked script has failed and not succeeded since',
  },
  'instance-fault': {
    ...majorRisk,
    shows: 'instance',
    when: 'an instance is in FAULT state according to the log, and neither an interface nor a tracked script is the cause',
  },
  'instance-stuck': {
    ...majorRisk,
    breaks: ['instance'],
    explains: ['flapping'],
    traits: ['cannot take over'],
    when: 'the interface of an instance was deleted and created again, and keepalived has no socket for adverts on the new one',
    silence: 'keepalived logs that the instance is BACKUP, but it never becomes MASTER.',
  },
  'addresses-unreadable': {
    ...unknownRuleDefaults,
    when: 'the check cannot read the addresses of this host',
  },
  'role-unexpected': {
    ...minorRisk,
    shows: 'roles',
    traits: ['unexpected role'],
    when: 'an instance has a different role than --role expects, according to its VIPs',
  },
  'no-such-instance': {
    ...unknownRuleDefaults,
    when: '--role names an instance that is not configured, or one without VIPs whose role is unknown',
  },
} as const satisfies Rules

export const report = makeReporter(rolesRules)
