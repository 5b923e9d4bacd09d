import type { Rules } from '../../../core/rule.ts'
import { wrongAnswer } from '../connection/rules.ts'

/** A server answers with --tcp, but not as expected. */
export const tcpRules = {
  mismatch: {
    ...wrongAnswer,
    state: 'WARNING',
    stateOption: '-M',
    when: 'with --tcp: the answer does not contain the text of -e (-M sets the state)',
  },
} as const satisfies Rules
