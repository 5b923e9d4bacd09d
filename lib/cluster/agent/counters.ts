/** The traffic of each virtual server. No verdict needs it, so a failure only leaves it unknown. */
import type { DriftFacts } from '../../checks/ipvs-drift/facts.ts'
import type { LocalFacts } from '../../checks/lvs-director/facts.ts'
import { formatEndpoint } from '../../core/endpoint.ts'
import { formatService } from '../../core/service.ts'
import { withinSeconds } from '../../probe/deadline.ts'
import { readServiceCounters } from '../../probe/host/ipvs.ts'
import type { View } from '../wire/answer.ts'
import { isTableElsewhere } from './kernel.ts'
import { type Context, secondsLeft } from './run-check.ts'

const mostSeconds = 2

/** @param mayUseSudo a check of this run has --firewall */
export async function gatherCounters(
  { table, expected }: DriftFacts,
  director: LocalFacts | undefined,
  mayUseSudo: boolean,
  { probes, deadline }: Context,
): Promise<View['counters']> {
  // ipvsadm would load the module, and it only sees its own network namespace.
  if (!table.ok || !expected.ok || table.value.saved || table.value.services.length === 0) return undefined
  if (isTableElsewhere(expected.value, director) || secondsLeft(deadline) < mostSeconds) return undefined
  const { mayAdminister } = await import('../../probe/host/firewall.ts')
  if (!mayUseSudo && !(await mayAdminister(probes))) return undefined
  const counters = await readServiceCounters(probes, withinSeconds(mostSeconds, deadline))
  if (counters === undefined) return undefined
  return table.value.services.flatMap(({ service, servers }) => {
    const key = formatService(service)
    const own = counters.get(key)
    if (own === undefined) return []
    const connections = servers.map(
      ({ address, port }) => own.connections.get(formatEndpoint(address, port)) ?? null,
    )
    return { key, traffic: own.traffic, connections }
  })
}
