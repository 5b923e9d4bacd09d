/** Names the pools of a configuration. A pool has one monitoring service, and usually one virtual server. */

import { formatService, type ServiceId, shortenKey } from '#addresses/service.ts'
import type { DescribedVirtualServer } from './configuration.ts'
import { servicesOf } from './services.ts'

/** A group with more virtual servers is one pool. They have the same real servers, so they fail together. */
export const maxPoolsOfGroup: number = 16
/** The maximum number of pools that a director reports one by one. More would not fit into an answer of NRPE. */
export const maxPools: number = 1_000

/** Returns `192.0.2.10:80`, `192.0.2.10:53/udp`, `FWM 1`, or for a large group `group web`. */
export function namePool(
  block: Pick<DescribedVirtualServer, 'name' | 'protocol' | 'targets'>,
  service: ServiceId,
): string {
  if (servicesOf(block).drop(maxPoolsOfGroup).next().done) return shortenKey(formatService(service))
  return block.protocol === 'TCP' ? block.name : `${block.name}/${block.protocol.toLowerCase()}`
}
