import type { Rules } from '../../../core/rule.ts'
import { hostRules } from '../../vip-ping/rules.ts'
import { serverRules } from '../../vip-service/rules.ts'

/** From the monitoring host: the rules of check_vip_ping and check_vip_service for a single host. */
export const remoteRules = {
  ...hostRules,
  ...serverRules,
  'own-network': { state: 'UNKNOWN', when: 'this host has no route to the real server' },
  loss: { state: 'range', when: '40 % of the packets are lost (80 %: CRITICAL)' },
  slow: { state: 'range', when: 'the average round trip time is 200 ms or more (500 ms: CRITICAL)' },
} as const satisfies Rules
