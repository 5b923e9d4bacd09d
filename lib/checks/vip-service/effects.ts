import type { Effects } from '../../core/effect.ts'
import { serverRemoved, serviceFails } from '../symptoms.ts'
import type { serviceRules } from './rules.ts'

/** What a failing service explains. */
export const serviceEffects: Effects<typeof serviceRules> = [
  {
    // Some real servers fail if they are asked directly, too.
    causes: ['vip-failed:real-servers'],
    explain: [
      { on: 'directors', rules: [...serverRemoved, 'clients-unanswered'], same: ['real server'] },
      { on: 'services', rules: [...serviceFails, 'realserver-failed'], same: ['real server'] },
    ],
  },
  {
    causes: ['own-network'],
    explain: [{ on: 'directors', rules: ['agent-silent', 'cannot-ask'] }],
  },
]
