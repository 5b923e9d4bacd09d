/** The traffic of nginx: for each part of the tree on a director, and for each port on a real server. */

import type { Deadline } from '@lvs/plugin'
import { noteGap } from '#probe/gaps.ts'
import type { Probes } from '#probe/probes.ts'
import { joinPortGroups, type PortGroup } from '../../proxy/port-groups.ts'
import {
  type ConfiguredPool,
  type Entrance,
  type ListedServer,
  measureConfig,
  nameMemory,
  type PortsRequest,
  type PortsTraffic,
  type Watched,
  type WatchRequest,
} from '../../proxy/proxy.ts'
import { attachTraffic, keyOfAll, keyOfServer } from '../../traffic/memory.ts'
import type { Traffic } from '../../traffic/traffic.ts'
import { listPoolNames, type Website } from '../../tree.ts'
import { chooseLogs, type UsableLog } from './ends.ts'
import type { ErrorLine } from './failures.ts'
import { explainAmbiguous } from './obstacles.ts'
import type { PoolNames } from './request-paths.ts'
import { followLogs, type LogRequest } from './requests.ts'
import type { NginxConfig, Site } from './sites.ts'
import { reportUnlogged } from './sources.ts'

/** A block for port 80 that only redirects has the same name as its website. */
function keyOfWebsite(website: Pick<Website, 'names' | 'routes'>): string {
  return `website ${website.names[0]} ${listPoolNames([website])}`
}

function matchSites(entrances: readonly Entrance[]): (site: Site) => boolean {
  const format = ({ address, ports }: Site['listens'][number]): string => `${address} ${ports}`
  const reached = new Set<string>(entrances.map(format))
  return ({ listens }) => listens.some(each => reached.has(format(each)))
}

function formatUpstream({ address }: ListedServer): string {
  return address.startsWith('/') ? `unix:${address}` : address
}

function listPoolNamesInLog(pools: readonly ConfiguredPool[], spell = formatUpstream): PoolNames {
  return new Map(pools.map(({ name, servers }) => [name, new Set([name, ...servers.map(spell)])]))
}

function findOnly<Each>(all: readonly (Each | undefined)[]): Each | undefined {
  const [only, other] = new Set(all.filter(each => each !== undefined))
  return other === undefined ? only : undefined
}

function noteAmbiguous(logs: readonly UsableLog[], probes: Probes): void {
  const log: UsableLog | undefined = logs.find(({ lineFormat }) => lineFormat.ambiguous.length > 0)
  if (log !== undefined)
    noteGap('some fields of the access log', explainAmbiguous(log.format, log.lineFormat.ambiguous), probes)
}

/** @param inLog the address to which nginx has resolved the name of a server */
export async function addTraffic(
  { proxy, services, config, pools, entrances = [], noteSource = () => {} }: WatchRequest,
  inLog: (server: ListedServer) => string,
  errors: readonly ErrorLine[],
  probes: Probes,
  deadline: Deadline,
): Promise<Pick<Watched, 'pools' | 'traffic' | 'findTraffic'>> {
  const { sites = [] }: NginxConfig = config
  const own = new Set<Site>(sites.filter(matchSites(entrances)))
  const format = (server: ListedServer): string => formatUpstream({ ...server, address: inLog(server) })
  const servers = new Map<string | undefined, ReadonlyMap<string, string>>(
    pools.map(pool => [
      pool.name,
      new Map(pool.servers.map(each => [format(each), keyOfServer(pool.name, each.name)])),
    ]),
  )
  const siteKeys = new Map<Site, string>(sites.map(each => [each, keyOfWebsite(each.website)]))
  const logs: UsableLog[] = chooseLogs(sites, each => own.has(each))
  reportUnlogged([...own], logs).forEach(noteSource)
  noteAmbiguous(logs, probes)
  const request: LogRequest = {
    name: nameMemory({ proxy, services }, 'log'),
    config: measureConfig(proxy, config),
    logs,
    worker: proxy.worker,
    noteSource,
    poolNames: listPoolNamesInLog([...config.pools, ...pools], format),
    readErrors: async () => errors,
    listKeys(paths, { upstream = '' }) {
      if (!paths.some(({ site }) => own.has(site))) return []
      const pool: string | undefined = findOnly(paths.map(each => each.pool))
      const website: string | undefined = findOnly(paths.map(({ site }) => siteKeys.get(site)))
      const keys = [keyOfAll, website, servers.has(pool) ? pool : undefined, servers.get(pool)?.get(upstream)]
      return keys.filter(each => each !== undefined)
    },
    listSiblings: key => (key.includes('\n') ? [...(servers.get(key.split('\n')[0])?.values() ?? [])] : []),
  }
  const all: ReadonlyMap<string, Traffic> = await followLogs(request, probes, deadline)
  const find = (key: string): Traffic[] | undefined => {
    const traffic: Traffic | undefined = all.get(key)
    return traffic && [traffic]
  }
  return { ...attachTraffic(pools, find), findTraffic: website => find(keyOfWebsite(website)) }
}

export async function readPortsTraffic(
  { proxy, config, ports, noteSource = () => {} }: PortsRequest,
  readErrors: LogRequest['readErrors'],
  probes: Probes,
  deadline: Deadline,
): Promise<PortsTraffic[]> {
  const { sites = [] }: NginxConfig = config
  const reached = ports.map(each => ({ ...each, sites: new Set(sites.filter(matchSites(each.entrances))) }))
  const logs: UsableLog[] = chooseLogs(sites, site => reached.some(each => each.sites.has(site)))
  reportUnlogged(
    reached.flatMap(each => [...each.sites]),
    logs,
  ).forEach(noteSource)
  const nameLines = ({ path, lineFormat }: UsableLog, port: unknown): string =>
    lineFormat.groups.port ? `${path} ${port}` : path
  const groups: PortGroup[] = joinPortGroups(
    reached.map(({ key, port, sites: own }) => ({
      keys: [key],
      records: new Set(
        logs.flatMap(log => (log.sites.some(each => own.has(each)) ? nameLines(log, port) : [])),
      ),
    })),
  )
  const request: LogRequest = {
    name: nameMemory({ proxy, services: ports.map(({ key }) => key) }, 'log'),
    config: measureConfig(proxy, config),
    isOfRealServer: true,
    logs,
    worker: proxy.worker,
    noteSource,
    poolNames: listPoolNamesInLog(config.pools),
    readErrors,
    listKeys: (paths, { port }, log) =>
      paths.some(({ site }) => reached.some(each => each.sites.has(site)))
        ? groups.flatMap(({ keys, records }) => (records.has(nameLines(log, port)) ? `${keys}` : []))
        : [],
    listSiblings: () => [],
  }
  const all: ReadonlyMap<string, Traffic> = await followLogs(request, probes, deadline)
  return groups.flatMap(({ keys }) => {
    const traffic: Traffic | undefined = all.get(`${keys}`)
    return traffic === undefined ? [] : { keys, traffic: [traffic] }
  })
}
