import type { Effects } from '../../core/effect.ts'
import { serverRemoved, serviceFails, wrongAnswers } from '../symptoms.ts'
import type { driftRules } from './rules.ts'

const holds = 'it holds the VIP'

/** What a difference between keepalived.conf and the IPVS table explains. */
export const driftEffects: Effects<typeof driftRules> = [
  {
    causes: [
      'virtual-server-missing',
      'no-real-server',
      'clients-refused',
      'forward-differs',
      'port-differs',
    ],
    explain: [
      { on: 'services', rules: serviceFails, if: holds, same: ['service'] },
      {
        on: 'this host',
        rules: ['clients-unanswered', 'nat-answers-lost', 'log-errors:no-destination'],
        same: ['service'],
      },
    ],
  },
  {
    causes: ['sorry-server-active', 'quorum-lost', 'real-server-stray', 'failed-server-used'],
    explain: [{ on: 'services', rules: [...serviceFails, ...wrongAnswers], if: holds, same: ['service'] }],
  },
  {
    causes: ['no-real-server', 'sorry-server-active', 'quorum-lost', 'clients-refused'],
    explain: [
      { on: 'services', rules: ['realserver-failed'], same: ['service'] },
      { on: 'directors', rules: serverRemoved, same: ['real server'] },
    ],
  },
  {
    causes: ['clients-refused'],
    explain: [{ on: 'this host', rules: ['weight-differs'], same: ['service', 'real server'] }],
  },
  {
    causes: ['real-server-missing', 'real-server-inhibited'],
    explain: [{ on: 'services', rules: ['realserver-failed'], same: ['real server'] }],
  },
]
