import { declareValues, type Rules } from '@lvs/host/findings'
import { unknownRuleDefaults } from '#core/rule-defaults.ts'

/**
 * The common fields of the rules for a failed service and for a wrong response. They are symptoms: `shows` names the part
 * that fails, and the empty `breaks` means that they explain no other problem. The cluster model tests for `traits`.
 */
export const noService = {
  state: 'CRITICAL',
  basis: 'observed',
  shows: 'service',
  breaks: [],
  clients: 'all fail',
} as const
export const wrongAnswer = { ...noService, shows: 'content' } as const

/** What one connection can show, whatever its protocol is. */
export const connectionRules = {
  'no-answer': {
    values: declareValues<{ isConnected?: boolean; port?: number }>(),
    ...noService,
    traits: ['no connection', 'no reply'],
    when: 'the server did not answer before the deadline',
  },
  refused: {
    ...noService,
    stateOption: '-r',
    traits: ['no connection'],
    when: 'the server refused the connection, the datagram or the TLS handshake',
  },
  unreachable: {
    ...noService,
    traits: ['no connection', 'no reply'],
    when: 'a router or this host reports that the server is unreachable',
  },
  'broken-off': {
    ...noService,
    traits: ['no answer', 'answered'],
    when: 'the server closed the connection before the answer was complete',
  },
  malformed: {
    ...wrongAnswer,
    traits: ['answered'],
    when: 'the answer belongs to another protocol, or it is damaged',
  },
  slow: {
    ...noService,
    clients: 'slow',
    state: 'range',
    when: 'the answer takes longer than -w or -c allows',
  },
  'cannot-ask': {
    ...unknownRuleDefaults,
    values: declareValues<{ skipped?: number; port?: number }>(),
    when: 'this host lacks an address for the name, a route, a file or a permission, an unverified database asks for the password, or the answer exceeds a limit of the check',
  },
} as const satisfies Rules
