/** Extracts the virtual servers and the instances of a cluster layout from the configurations of its directors. */

import { formatService } from '@lvs/host/addresses'
import { type DescribedModel, type DescribedVirtualServer, servicesOf } from '@lvs/host/keepalived-conf'
import { listAllServers, vipsOf } from '@lvs/objects/plan'
import { uniq } from 'es-toolkit/array'
import type { ConfiguredInstance, ConfiguredServer, Layout, VirtualService } from '#wire/layout.ts'

const serviceLimit = 20_000

export function emptyLayout(name: string): Layout {
  return { name, directors: [], realServers: [], vips: [], services: [] }
}

/** The virtual servers of some directors, each once. */
export function listServices(
  models: readonly Pick<DescribedModel, 'virtualServers' | 'otherServers'>[],
): VirtualService[] {
  const found = new Map<string, VirtualService>()
  for (const block of models.flatMap(listAllServers)) {
    for (const service of servicesOf(block)) {
      if (found.size >= serviceLimit) return [...found.values()]
      const key = formatService(service)
      if (found.has(key)) continue
      const endpoint = service.kind === 'address' ? { vip: service.address, port: service.port } : undefined
      found.set(key, {
        key,
        ...endpoint,
        scheduler: block.scheduler,
        ...(block.origin && { origin: block.origin }),
        ...(block.isUnused && { isUnused: true }),
        servers: listServers(block, endpoint?.port ?? 0),
      })
    }
  }
  return [...found.values()]
}

function listServers(
  { realServers, sorryServer: sorry }: DescribedVirtualServer,
  servicePort: number,
): ConfiguredServer[] {
  const servers = realServers.map(({ address, port = servicePort, method, weight }) => ({
    address,
    port,
    method,
    weight,
  }))
  if (sorry === undefined) return servers
  return [
    ...servers,
    { address: sorry.address, port: sorry.port ?? servicePort, method: sorry.method, isSorry: true },
  ]
}

/** The instances of a director, each with all that can put it into FAULT state. */
export function listConfiguredInstances({ instances, syncGroups }: DescribedModel): ConfiguredInstance[] {
  const byName = new Map(instances.map(instance => [instance.name, instance]))
  const groups = new Map(
    syncGroups.flatMap(group => group.members.map(({ value }) => [value, group] as const)),
  )
  return instances.map(instance => {
    const group = groups.get(instance.name)
    const together = group?.members.flatMap(({ value }) => byName.get(value) ?? []) ?? [instance]
    const tracking = [...together, group ?? []].flat()
    const interfaces = [
      ...together.flatMap(each =>
        [
          each.interface?.value ?? [],
          each.ownInterface ?? [],
          each.vips.flatMap(({ device }) => device ?? []),
        ].flat(),
      ),
      ...tracking.flatMap(({ trackInterfaces }) => trackInterfaces.map(({ value }) => value)),
    ]
    return {
      name: instance.name,
      vips: vipsOf(instance),
      interfaces: uniq(interfaces),
      trackers: uniq(tracking.flatMap(({ trackScripts }) => trackScripts.map(({ value }) => value))),
    }
  })
}
