/** Looks behind the ports that a director serves itself. */

import { parseEndpoint } from '../../../../core/endpoint.ts'
import { formatCount, limits } from '../../../../core/limits.ts'
import type { ConfiguredServer, Entrance, Pool, ProxyConfig } from '../../../../parsers/proxy/proxy.ts'
import type { Deadline } from '../../../../probe/deadline.ts'
import { noteGap } from '../../../../probe/gaps.ts'
import { listListeners } from '../../../../probe/host/listeners.ts'
import { findProxies, type RunningProxy } from '../../../../probe/host/proxy/running.ts'
import { findLastError, readUnitLog } from '../../../../probe/host/unit-log.ts'
import { failure } from '../../../../probe/outcome.ts'
import type { Probes } from '../../../../probe/probes.ts'
import type { ProgramFacts, ServedPool } from '../facts.ts'
import { findEdit, testChange } from './change.ts'
import { recentMs, watchHaproxy, watchNginx } from './watch.ts'

/** A TCP service of this director. */
export interface OwnPort {
  /** As formatService() writes it. */
  readonly key: string
  readonly vip: string
  readonly port: number
  /** keepalived runs a script when its VIP arrives. */
  readonly isScripted: boolean
}

const mostUnits: number = 5

export async function gatherPrograms(
  ports: readonly OwnPort[],
  probes: Probes,
  deadline: Deadline,
): Promise<ProgramFacts[]> {
  const proxies: RunningProxy[] = await findProxies(probes, deadline)
  const owned = Map.groupBy(ports, port => findOwner(port, proxies))
  const others: OwnPort[] = owned.get(undefined) ?? []
  for (const { program, config } of others.length > 0 ? proxies : [])
    if (!config.ok) noteGap(`the back ends of ${program}`, config, probes)
  const found = [...owned].map(([proxy, own]) =>
    proxy?.config.ok
      ? gatherProxy(proxy, proxy.config.value, own, probes, deadline)
      : gatherOthers(own, probes, deadline),
  )
  return (await Promise.all(found)).flat()
}

/** The kernel prefers a socket on the VIP to one on each address. */
function findEntrances({ vip, port }: OwnPort, { entrances }: ProxyConfig): Entrance[] {
  const own: Entrance[] = entrances.filter(({ ports: [from, to] }) => from <= port && port <= to)
  const bound: Entrance[] = own.filter(({ address }) => address === vip)
  return bound.length > 0 ? bound : own.filter(({ address }) => address === undefined)
}

function findOwner(port: OwnPort, proxies: readonly RunningProxy[]): RunningProxy | undefined {
  const entrances = proxies.map(({ config }) =>
    config.ok ? findEntrances(port, config.value)[0] : undefined,
  )
  return proxies.find((_, at) => entrances[at]?.address) ?? proxies.find((_, at) => entrances[at])
}

async function gatherProxy(
  proxy: RunningProxy,
  config: ProxyConfig & { readonly files: readonly string[] },
  ports: readonly OwnPort[],
  probes: Probes,
  deadline: Deadline,
): Promise<ProgramFacts[]> {
  const { program: name, unit } = proxy
  const entrances = new Map(ports.map(each => [each, findEntrances(each, config)]))
  const selectPorts = (test: (entrance: Entrance) => boolean): OwnPort[] =>
    ports.filter(each => entrances.get(each)?.some(test))
  const listKeys = (some: readonly OwnPort[]): string[] => some.map(({ key }) => key)
  const leading = new Map<string, Set<OwnPort>>()
  for (const [port, own] of entrances)
    for (const pool of own.flatMap(({ pools }) => pools))
      leading.getOrInsertComputed(pool, () => new Set()).add(port)
  const used = config.pools.flatMap(pool => {
    const [first] = leading.get(pool.name) ?? []
    return first === undefined ? [] : { ...pool, servers: pool.servers.map(each => addPort(each, first)) }
  })
  const edit = await findEdit(proxy, config, probes)
  const request = { proxy, config, pools: cutPools(used, name, probes), isEdited: edit?.isOfConfig === true }
  const [{ pools, full = new Map(), ...rest }, change] = await Promise.all([
    (name === 'nginx' ? watchNginx : watchHaproxy)(request, probes, deadline),
    edit && testChange(proxy, edit.time, probes, deadline),
  ])
  const served = cutPools(pools, name, probes).map(
    (pool): ServedPool => ({ ...pool, services: listKeys([...(leading.get(pool.name) ?? [])]) }),
  )
  return [
    {
      ...{ name, unit, services: listKeys(ports), pools: nameUniquely(served), change, ...rest },
      full: [...full].flatMap(([frontend, limit]) => {
        const services = listKeys(selectPorts(each => frontend === '' || each.name === frontend))
        return services.length === 0 ? [] : { services, limit }
      }),
      socket: config.statistics.find(({ isAdmin }) => isAdmin)?.address,
      isScripted: ports.some(({ isScripted }) => isScripted),
    },
  ]
}

/** A server of HAProxy without a port gets that of the client. */
function addPort(server: ConfiguredServer, { port }: OwnPort): ConfiguredServer {
  const endpoint = server.address.startsWith('/') ? undefined : parseEndpoint(server.address)
  return endpoint === undefined || endpoint.port !== undefined || endpoint.host.includes(':')
    ? server
    : { ...server, address: `${endpoint.host}:${port}` }
}

function cutPools<Own extends Pool>(pools: readonly Own[], program: string, probes: Probes): Own[] {
  let left: number = limits.backEnds
  const kept: Own[] = pools.filter(({ servers }) => {
    left -= Math.max(1, servers.length)
    return left >= 0
  })
  const text: string = `it has more than the limit of ${formatCount(limits.backEnds)}`
  if (left < 0) noteGap(`some back ends of ${program}`, failure('malformed', text), probes)
  return kept
}

/** A name stands for one host. If pools use it for different ones, it becomes `POOL/NAME`, as in HAProxy. */
function nameUniquely(pools: readonly ServedPool[]): ServedPool[] {
  const hosts = new Map<string, Set<string>>()
  for (const { name, address } of pools.flatMap(({ servers }) => servers))
    hosts.getOrInsertComputed(name, () => new Set()).add(address.replace(/:\d+$/, ''))
  return pools.map(pool => ({
    ...pool,
    servers: pool.servers.map(each =>
      hosts.get(each.name)?.size === 1 ? each : { ...each, name: `${pool.name}/${each.name}` },
    ),
  }))
}

/** Only its log shows what is wrong inside any other program. */
async function gatherOthers(
  ports: readonly OwnPort[],
  probes: Probes,
  deadline: Deadline,
): Promise<ProgramFacts[]> {
  if (!(await probes.describeFile('/run/systemd/system')).ok) return []
  const listeners = await listListeners(new Set(ports.map(({ port }) => port)), probes, deadline)
  const byUnit = Map.groupBy(ports, ({ port }) => {
    const [only, other] = new Set(listeners.flatMap(each => (each.port === port ? [each.unit] : [])))
    return other === undefined ? only : undefined
  })
  const found = [...byUnit].slice(0, mostUnits).map(async ([unit, own]): Promise<ProgramFacts[]> => {
    if (unit === undefined) return []
    const [lines, now] = [await readUnitLog(unit, false, probes, deadline), deadline.today()]
    const [services, isScripted] = [own.map(({ key }) => key), own.some(each => each.isScripted)]
    return [
      { name: unit, unit, services, pools: [], error: findLastError(lines, now - recentMs, now), isScripted },
    ]
  })
  return (await Promise.all(found)).flat()
}
