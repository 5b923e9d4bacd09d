import type { Remedies } from '../../core/remedy.ts'
import { askedItself } from '../vip-ping/remedies/asked-itself.ts'
import { ownNetwork } from '../vip-ping/remedies/own-network.ts'
import { connectionRemedies } from './connection/remedies.ts'
import { answerRemedies } from './http/remedies.ts'
import type { serviceRules } from './rules.ts'

/** From each alarm of check_vip_service to its remedy. */
export const serviceRemedies = {
  ...connectionRemedies,
  ...askedItself,
  ...ownNetwork,
  ...answerRemedies,
} as const satisfies Remedies<typeof serviceRules>
