import { findMasterScript, type Model } from '@lvs/host/keepalived-conf'
import type { Probes } from '@lvs/host/probes'
import type { Process } from '@lvs/host/system'
import { byNameServer } from '#shared/takeover/facts.ts'
import { type TakeoverPart, trackTakeover } from '#shared/takeover/gather.ts'
import type { LocalServerFacts } from '../facts.ts'
import { isAwaited, listOwnServices } from './readiness.ts'

/**
 * Saves whether each service that may only start when its VIP arrives works in the present role, and returns what the runs have
 * seen of it. `by` names what would start it: a notify script, or on port 53 a name server such as BIND, which needs no script.
 */
export async function gatherTakeover(
  facts: LocalServerFacts,
  model: Model,
  keepalived: Process | undefined,
  now: number,
  probes: Probes,
): Promise<LocalServerFacts['takeover']> {
  const parts = listOwnServices(facts).flatMap(({ key, isHeld, socket, listening }): TakeoverPart[] => {
    const { target, port } = listening
    const by: string | undefined =
      findMasterScript(target.vip ?? '', model) ?? (port.port === 53 ? byNameServer : undefined)
    const works: boolean = socket !== 'closed' && !isAwaited({ socket })
    return by === undefined || socket === 'unknown'
      ? []
      : [{ name: key, by, isStandby: !isHeld, works, keepalived }]
  })
  return parts.length === 0 ? undefined : trackTakeover('services', parts, now, probes)
}
