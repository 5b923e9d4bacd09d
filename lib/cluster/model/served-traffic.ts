/** Gives each real server of IPVS the traffic that its own proxy has recorded. */

import { type Server, splitAddress } from '@lvs/balancers/pools'
import { joinTraffic, type Traffic } from '@lvs/balancers/traffic'
import { formatEndpoint } from '@lvs/host/addresses'
import type { VirtualService } from '#wire/layout.ts'
import type { Snapshot } from '#wire/snapshot.ts'
import type { Served } from '#wire/traffic.ts'
import type { DirectorTree } from './parts.ts'

/** Caches the sums of the logs. Two firewall marks may stand for the same logs of a real server, so each sum exists only once. */
const sums = new WeakMap<readonly Served[], Map<string, Traffic[]>>()

/**
 * Adds the traffic from the logs of each real server to the IPVS tree of a director.
 * Virtual servers that no log can tell apart get the same `Traffic` object, so that later steps count it only once.
 */
export function addServedTraffic(tree: DirectorTree, { views, layout }: Snapshot): DirectorTree {
  const byHost = new Map(views.flatMap(({ host, served }) => (served ? [[host, served] as const] : [])))
  if (byHost.size === 0) return tree
  const services = new Map(layout.services.map(service => [service.key, service]))
  const add = (server: Server, service: VirtualService | undefined): Server => {
    const served: readonly Served[] | undefined = byHost.get(server.name)
    const own: readonly Traffic[] = served && service ? findTraffic(served, server, service) : []
    return own.length === 0 ? server : { ...server, traffic: [...own, ...(server.traffic ?? [])] }
  }
  const pools = tree.pools.map(pool => ({
    ...pool,
    servers: pool.servers.map(server => add(server, services.get(pool.services[0] ?? ''))),
  }))
  return { ...tree, pools }
}

/**
 * Returns the traffic that a real server has logged for one TCP service.
 * Its logs have keys such as `192.0.2.10:80` (the VIP), or with NAT only the port of the real server.
 */
function findTraffic(
  served: readonly Served[],
  { address }: Server,
  { key, vip, port, servers, isUdpMark }: VirtualService,
): readonly Traffic[] {
  const isMark: boolean = key.startsWith('FWM')
  if (isUdpMark || !(isMark || key.startsWith('TCP '))) return []
  const { host, port: ofServer } = splitAddress(address)
  const isNat: boolean = servers.find(server => server.address === host)?.method === 'NAT'
  // undefined accepts any port: a firewall mark and port 0 stand for all ports.
  const expected: number | undefined = isNat && ofServer ? ofServer : isMark ? undefined : port || undefined
  // True if the key of a log belongs to this service.
  const fits = (own: string): boolean => {
    const ownPort: number = Number(own.split(':').at(-1))
    const formatted: string = isNat ? `${ownPort}` : formatEndpoint(vip ?? '', ownPort)
    return own === formatted && ownPort === (expected ?? ownPort)
  }
  const own: Served[] = served.filter(({ keys }) => keys.some(fits))
  return sums
    .getOrInsert(served, new Map())
    .getOrInsertComputed(`${own.map(({ keys }) => keys[0])}`, () => sumLogs(own))
}

function sumLogs(served: readonly Served[]): Traffic[] {
  const all: Traffic[] = served.flatMap(({ traffic }) => traffic)
  return [...Map.groupBy(all, ({ source }) => source)].flatMap(([source, same]) =>
    same.length === 1 ? same : joinTraffic(source, same),
  )
}
