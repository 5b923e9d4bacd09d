import { declareValues, type Rules } from '@lvs/host/findings'
import { minorRisk } from '#core/rule-defaults.ts'
import { noService } from '../connection/rules.ts'
import type { ConnectionValues } from '../vip/rules.ts'

/** The name of a case that a judge selects. */
export const ifFailuresAreMinor = 'if few connections fail, or their problem is only a WARNING'

/** The rules that compare the VIP with its real servers. */
export const realServerRules = {
  'realserver-failed': {
    ...minorRisk,
    values: declareValues<ConnectionValues>(),
    when: 'the VIP answers, but a real server does not answer directly',
    shows: 'program',
  },
  'vip-failed': {
    values: declareValues<ConnectionValues>(),
    ...noService,
    cases: { [ifFailuresAreMinor]: 'WARNING' },
    when: 'connections through the VIP fail; the real servers were asked directly as well',
    variants: {
      // Some real servers also fail if they are probed directly.
      'real-servers': {
        shows: 'service',
        breaks: [],
        explains: [
          ...['real-server-missing', 'real-server-inhibited', 'real-server-restless', 'clients-unanswered'],
          ...['realserver-failed', 'vip-failed'],
        ],
      },
    },
  },
} as const satisfies Rules
