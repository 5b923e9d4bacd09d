import type { Effects } from '../../core/effect.ts'
import { pingFails, rolesChange, twoMasters, vipFails, wrongAnswers } from '../symptoms.ts'
import type { conflictRules } from './rules.ts'

/** What it explains if the wrong hosts answer for a VIP. */
export const conflictEffects: Effects<typeof conflictRules> = [
  {
    causes: [
      ...(['vip-unanswered', 'split-brain', 'realserver-answers', 'address-conflict'] as const),
      ...(['duplicate-on-holder', 'stale-neighbour', 'hand-over'] as const),
    ],
    explain: [
      { on: 'VIPs', rules: vipFails, same: ['VIP'] },
      { on: 'hosts behind NAT', rules: pingFails },
      { on: 'directors', rules: ['clients-unanswered', 'nat-answers-lost'] },
    ],
  },
  {
    causes: ['address-conflict', 'duplicate-on-holder'],
    explain: [{ on: 'services', rules: wrongAnswers, same: ['VIP'] }],
  },
  {
    causes: ['address-conflict', 'realserver-answers'],
    explain: [{ on: 'directors', rules: ['vip-duplicate', 'log-errors:duplicate-address'] }],
  },
  { causes: ['split-brain'], explain: [{ on: 'directors', rules: [...rolesChange, ...twoMasters] }] },
  { causes: ['vrid-twice'], explain: [{ on: 'directors', rules: ['vrid-taken', 'log-errors:vrid-taken'] }] },
]
