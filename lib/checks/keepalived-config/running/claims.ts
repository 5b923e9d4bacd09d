import type { ConfigRuleId } from '../rules.ts'

/**
 * What the message of a configuration mistake claims about the present.
 * A running keepalived, or a client, can show the opposite.
 */
export type Claim = 'nothing runs' | 'VRRP ends' | 'FAULT' | 'script fails' | 'no answer'

/** The claim of each rule that makes one. */
export const claims: Readonly<Partial<Record<string, Claim>>> = {
  'main-executable': 'nothing runs',
  'utf-16': 'nothing runs',
  'not-text': 'nothing runs',
  'empty-configuration': 'nothing runs',
  'missing-parameter': 'nothing runs',
  'vrrp-stops': 'VRRP ends',
  'duplicate-vrid': 'VRRP ends',
  'ipvlan-without-source': 'FAULT',
  'unicast-fault': 'FAULT',
  'script-needs-shell': 'script fails',
  'script-may-not-signal': 'script fails',
  'vip-not-reachable': 'no answer',
  'balanced-vip-dropped': 'no answer',
  'no-weight': 'no answer',
  'endless-host': 'no answer',
  'endless-range': 'no answer',
} satisfies Partial<Record<ConfigRuleId, Claim>>
