import type { Rules } from '@lvs/host/findings'
import { noService, wrongAnswer } from '../connection/rules.ts'

/** The rules for a name server that responds, but not as expected. */
export const dnsRules = {
  'dns-error': {
    ...wrongAnswer,
    traits: ['error answer', 'answered'],
    when: 'with --dns: the response code differs from the expected one, such as SERVFAIL, REFUSED or NXDOMAIN',
  },
  'dns-answer': {
    ...wrongAnswer,
    traits: ['wrong content', 'answered'],
    when: 'with --dns: the answer has no record, not the expected one, or is not authoritative',
  },
  'dns-truncated': {
    ...noService,
    traits: ['no answer'],
    when: 'with --dns: the answer is too large for UDP, and the query fails over TCP',
  },
} as const satisfies Rules
