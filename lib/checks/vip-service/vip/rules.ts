import type { Rules } from '../../../core/rule.ts'
import { pingRules } from '../../vip-ping/rules.ts'
import { noService } from '../connection/rules.ts'

/** All connections through the VIP, and their way from this host. */
export const vipRules = {
  'connections-failed': {
    ...noService,
    clients: 'some fail',
    state: 'range',
    when: 'some of the --connections fail',
  },
  'asked-itself': {
    state: 'UNKNOWN',
    when: 'this host has the VIP itself, so its own connections do not show what clients get',
    reads: ['connections', 'ip address', 'ip_vs table'],
  },
  'own-network': { ...pingRules['own-network'], explains: ['agent-silent', 'cannot-ask'] },
} as const satisfies Rules
