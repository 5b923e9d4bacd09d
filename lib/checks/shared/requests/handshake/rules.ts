import { declareValues, type Rules } from '@lvs/host/findings'
import { unknownRuleDefaults } from '#core/rule-defaults.ts'
import { wrongAnswer } from '../connection/rules.ts'

/** The name of a case that a judge selects. */
export const ifOnlyCheckRefused = 'without --auth-file, if the error only concerns the check'

const rejection = {
  ...wrongAnswer,
  values: declareValues<{ namesCause?: boolean }>(),
  traits: ['error answer', 'answered'],
} as const

/** The rules for a database or a mail server that responds to the protocol handshake of --protocol, but does not serve. */
export const exchangeRules = {
  'clients-rejected': {
    ...rejection,
    when: 'with --protocol: the server rejects its clients, for example because it is full or still starting',
  },
  'read-only': {
    ...rejection,
    traits: [...rejection.traits, 'no writes'],
    when: 'with --protocol: the VIP leads to a server that refuses writes, and --read-only is not given',
  },
  'writes-refused': {
    ...rejection,
    traits: [...rejection.traits, 'no writes'],
    when: 'with --protocol redis: the master has reached maxmemory, or has fewer replicas than min-replicas-to-write',
  },
  'login-refused': {
    ...unknownRuleDefaults,
    values: declareValues<{ error?: string }>(),
    cases: { [ifOnlyCheckRefused]: 'advice' },
    when: 'with --protocol: the server refuses the login or the host of the check, but clients may be served',
    breaks: [],
  },
} as const satisfies Rules
