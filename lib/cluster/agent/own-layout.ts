/** Builds the layout of the cluster (hosts, VIPs and services) as one director or one real server sees it. */

import type { DriftFacts, RealServerFacts } from '@lvs/checks/facts'
import { addressesOf, formatEndpoint } from '@lvs/host/addresses'
import { uniqueBy } from '@lvs/host/data'
import { uniq } from 'es-toolkit/array'
import { emptyLayout, listServices } from '#load/plan/layout.ts'
import type { Instance } from '#wire/answer.ts'
import type { Layout, VirtualService } from '#wire/layout.ts'

export function describeDirector(
  name: string,
  instances: readonly Instance[],
  drift: DriftFacts | undefined,
): Layout {
  const services = drift?.expected.ok === true ? listServices([drift.expected.value]) : []
  const servers = new Set(services.flatMap(service => addressesOf(service.servers)))
  const vips = [
    ...instances.flatMap(instance => [...instance.held, ...instance.notHeld]),
    ...services.flatMap(({ vip }) => vip ?? []),
  ]
  return {
    name,
    directors: [{ name, addresses: [] }],
    realServers: [...servers].map(address => ({ name: address, addresses: [address] })),
    vips: uniq(vips),
    services,
  }
}

/** Builds the layout as a real server sees it: its own services, but no directors. */
export function describeRealServer(name: string, facts: readonly RealServerFacts[]): Layout {
  const targets = facts.flatMap(({ local }) =>
    local?.expected.ok === true ? local.expected.value.targets : [],
  )
  const services = targets.map(({ vip, method, service }): VirtualService => {
    const { protocol = 'TCP', port = 0 } = service ?? {}
    const key = `${protocol} ${formatEndpoint(vip ?? name, service?.port)}`
    return { key, vip, port, servers: [{ address: name, port, method }] }
  })
  return {
    ...emptyLayout(name),
    realServers: [{ name, addresses: [name] }],
    vips: uniq(targets.flatMap(({ vip }) => vip ?? [])),
    services: uniqueBy(services, ({ key }) => key),
  }
}
