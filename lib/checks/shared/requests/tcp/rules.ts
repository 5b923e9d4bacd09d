import type { Rules } from '@lvs/host/findings'
import { wrongAnswer } from '../connection/rules.ts'

/** The rule for a server that responds with --tcp or --udp, but not as expected. */
export const tcpRules = {
  mismatch: {
    ...wrongAnswer,
    state: 'WARNING',
    stateOption: '-M',
    when: 'with --tcp or --udp: the answer differs from the expected one (-M sets the state)',
  },
} as const satisfies Rules
