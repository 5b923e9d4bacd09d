/**
 * The registry of rule handlers: hooks that drop, reinterpret or reword the problems of one rule. A rule is in one table only.
 */

import type { RuleId } from '#rules/findings.ts'
import type { RuleHandler, RuleHandlers } from '../handlers.ts'
import { backendHandlers } from './backends.ts'
import { databaseHandlers } from './databases.ts'
import { flappingHandlers } from './flapping.ts'
import { capacityHandlers } from './full-services.ts'
import { gatewayHandlers } from './gateways.ts'
import { leaderHandlers } from './leaders.ts'
import { sourceHandlers } from './lost-sources.ts'
import { routeHandlers } from './moved-addresses.ts'
import { tableHandlers } from './other-servers.ts'
import { standbyHandlers } from './standbys.ts'
import { stopHandlers } from './stopping-scripts.ts'
import { silenceHandlers } from './traffic/silence.ts'
import { ownershipHandlers } from './vip-ownership.ts'

export const handlerTables: readonly RuleHandlers[] = [
  backendHandlers,
  capacityHandlers,
  databaseHandlers,
  flappingHandlers,
  gatewayHandlers,
  leaderHandlers,
  ownershipHandlers,
  routeHandlers,
  silenceHandlers,
  sourceHandlers,
  standbyHandlers,
  stopHandlers,
  tableHandlers,
]

const handlers = new Map<string, RuleHandler>(handlerTables.flatMap(Object.entries))

/** Returns the hooks of a rule. Most rules have none. */
export function findHandler(rule: RuleId): RuleHandler {
  return handlers.get(rule) ?? {}
}
