import { formatService } from '../../core/service.ts'
import type { Model, VirtualServer } from '../../parsers/keepalived/model.ts'
import { servicesOf } from '../../parsers/keepalived/services.ts'
import type { Layout, Server, VirtualService } from '../facts.ts'

const serviceLimit = 20_000

/** A cluster about which nothing is known. */
export function emptyLayout(name: string): Layout {
  return { name, directors: [], realServers: [], vips: [], services: [] }
}

/** The virtual servers of some directors, each once. */
export function listServices(models: readonly Pick<Model, 'virtualServers'>[]): VirtualService[] {
  const found = new Map<string, VirtualService>()
  for (const block of models.flatMap(({ virtualServers }) => virtualServers)) {
    for (const service of servicesOf(block)) {
      if (found.size >= serviceLimit) return [...found.values()]
      const key = formatService(service)
      if (found.has(key)) continue
      const endpoint = service.kind === 'address' ? { vip: service.address, port: service.port } : undefined
      found.set(key, {
        key,
        ...endpoint,
        scheduler: block.scheduler,
        servers: listServers(block, endpoint?.port ?? 0),
      })
    }
  }
  return [...found.values()]
}

function listServers({ realServers, sorryServer: sorry }: VirtualServer, usual: number): Server[] {
  const servers = realServers.map(({ address, port = usual, method, weight }) => ({
    address,
    port,
    method,
    weight,
  }))
  if (sorry === undefined) return servers
  return [
    ...servers,
    { address: sorry.address, port: sorry.port ?? usual, method: sorry.method, isSorry: true },
  ]
}
