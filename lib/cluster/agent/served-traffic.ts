/** Measures on a real server how its clients were served. With DR and TUN, the director does not see the responses. */

import type { NoteSource } from '@lvs/balancers/pools'
import type { ServedPort } from '@lvs/balancers/proxy'
import { isOfDirector, type RealServerFacts, socketEndpointOf } from '@lvs/checks/facts'
import { formatEndpoint } from '@lvs/host/addresses'
import { undefinedIfEmpty, uniqueBy } from '@lvs/host/data'
import type { HostView } from '#wire/answer.ts'
import type { Context } from './run-check.ts'

const maxPorts: number = 200

/** Returns the traffic of each TCP port from the nginx or HAProxy of this real server, or undefined if there is none. */
export async function gatherServedTraffic(
  facts: readonly RealServerFacts[],
  noteSource: NoteSource,
  { probes, deadline }: Context,
): Promise<HostView['served']> {
  const targets = facts.flatMap(({ local }) =>
    local?.expected.ok === true && !isOfDirector(local) ? local.expected.value.targets : [],
  )
  const ports = targets.flatMap((target): ServedPort | [] => {
    const { method, vip, service, redirect } = target
    const { address, service: socket = service } = socketEndpointOf(target)
    if (service?.protocol !== 'TCP' || socket === undefined || redirect?.isElsewhere) return []
    const key: string = method === 'NAT' || !vip ? `${service.port}` : formatEndpoint(vip, service.port)
    return { key, address, port: socket.port }
  })
  if (ports.length === 0) return undefined
  const { readServedTraffic } = await import('@lvs/balancers/proxy')
  const distinct: ServedPort[] = uniqueBy(ports, ({ key }) => key)
  const all = await readServedTraffic(distinct.slice(0, maxPorts), noteSource, probes, deadline)
  return undefinedIfEmpty(all)
}
