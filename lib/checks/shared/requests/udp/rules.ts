import type { Rules } from '@lvs/host/findings'
import { lintAdvice } from '#core/rule-defaults.ts'
import { noService } from '../connection/rules.ts'

/** What only datagrams can show, with --udp and --dns. */
export const udpRules = {
  'wrong-source': {
    ...noService,
    cases: { 'if few connections fail': 'WARNING' },
    traits: ['no answer'],
    when: 'over UDP: the answer comes from another address or port than the one that was asked',
  },
  'datagrams-lost': {
    ...noService,
    clients: 'slow',
    state: 'WARNING',
    when: 'over UDP with --connections: more than one datagram, and more than 10 % of them, had to be sent again',
  },
  unconfirmed: {
    ...lintAdvice,
    when: 'with --udp: the service need not answer, so the check only knows that nothing refuses the datagram',
  },
} as const satisfies Rules
