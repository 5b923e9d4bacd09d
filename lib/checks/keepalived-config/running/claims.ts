import { findLeadingPlace, type Phrase, say } from '@lvs/plugin/text'
import { partsOf } from '#core/phrase.ts'
import type { ConfigRuleId } from '../rules.ts'

/** What the sentence of a mistake says about the present. A running keepalived, or a client, can show the opposite. */
export type Claim = 'nothing runs' | 'VRRP ends' | 'FAULT' | 'script fails' | 'no answer'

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

/** The variant of a mistake whose effect has not begun. */
export const nextStart: string = 'next-start'

/** @param mistake the sentence of an agent begins with its place, which must stay in front */
export function describeRisk(mistake: Phrase, event: string = 'start or reload'): Phrase {
  const [first = '', ...rest] = partsOf(mistake)
  const place: string | undefined = typeof first === 'string' ? findLeadingPlace(first) : undefined
  if (typeof first !== 'string' || place === undefined) return say`risk for the next ${event}: ${mistake}`
  return say`${place}: ${describeRisk({ parts: [first.slice(place.length + 2), ...rest] }, event)}`
}
