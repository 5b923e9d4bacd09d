import { declareValues, type Rules } from '@lvs/host/findings'
import { unknownRuleDefaults } from '#core/rule-defaults.ts'
import { pingRules } from '../../ping/rules.ts'
import { noService } from '../connection/rules.ts'

/** What the connections to a service have in common. */
export type ConnectionValues = {
  /** The rule of most failures. */
  readonly reason?: string
  readonly symptom?: string
  readonly isConnected?: boolean
  /** The server itself has explained the failure. */
  readonly namesCause?: boolean
  readonly answeredFrom?: string
  readonly connections?: number
  readonly failed?: number
  /** The real servers that fail a direct request, but do not explain the failure. */
  readonly doubtful?: number
}

/** The rules about all connections through the VIP, and their path from this host. */
export const vipRules = {
  'connections-failed': {
    values: declareValues<ConnectionValues>(),
    ...noService,
    clients: 'some fail',
    state: 'range',
    when: 'some of the --connections fail',
  },
  'asked-itself': {
    ...unknownRuleDefaults,
    when: 'this host has the VIP itself, so its own connections do not show what clients get',
  },
  'own-network': { ...pingRules['own-network'], explains: ['agent-silent', 'cannot-ask'] },
} as const satisfies Rules
