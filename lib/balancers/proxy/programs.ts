/**
 * Gathers facts about the programs that serve a director's own ports: the websites, pools and backends of a proxy, or the
 * log errors of any other program.
 */

import { parseEndpoint } from '@lvs/host/addresses'
import { limits } from '@lvs/host/data'
import { findFrequentError, readUnitLog, selectErrors } from '@lvs/host/log'
import { listListeners } from '@lvs/host/network'
import { type Failure, failure, noteGap, type Probes, restrictProbes } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import { clean, formatCount, joinWords, shorten } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { type ProgramFacts, withoutTree } from '#pools/program.ts'
import { limitSources, reportSource, type SourceReport } from '#pools/source.ts'
import { listPoolNames, markBackups, type Pool, type Website, type WebsiteAccess } from '#pools/tree.ts'
import { examineCertificates } from './certificates.ts'
import { findEdit, hasEditedList, testChange } from './change.ts'
import { findDuplicateProxies } from './duplicate-proxies.ts'
import {
  type ConfiguredBackend,
  type ConfiguredPool,
  findProxyListeners,
  type LocatedConfig,
  type ProxyConfig,
  type ProxyListener,
  type ProxyObservationRequest,
  recentMs,
} from './proxy.ts'
import { formatReload } from './reload.ts'
import { joinRoles } from './roles.ts'
import type { FoundProxy } from './running.ts'
import { markUsedPools } from './used-pools.ts'

/** A TCP service that this director serves itself. */
export interface LocallyServedPort {
  /** The name of the service, as formatService() writes it. */
  readonly key: string
  readonly vip: string
  readonly port: number
}

const maxUnits: number = 5
/** The maximum number of names in one website. It also limits the skipped pools and the name patterns. */
const maxPerWebsite: number = 20

/** Returns the pids of all proxy processes, or undefined unless each port belongs to a proxy. */
export function listProxyProcesses(
  ports: readonly LocallyServedPort[],
  proxies: readonly FoundProxy[],
): number[] | undefined {
  if (ports.length === 0 || ports.some(port => findOwner(port, proxies) === undefined)) return undefined
  return proxies.flatMap(({ family, others }) => [family, ...others]).flatMap(({ members }) => members)
}

/**
 * Returns the facts of each program that serves one of these ports. `noteGap` reports what it could not check.
 * @param trustsRoleChecks a backend that fails a health check for a database role need not report another role
 */
export async function gatherPrograms(
  ports: readonly LocallyServedPort[],
  proxies: readonly FoundProxy[],
  probes: Probes,
  deadline: Deadline,
  trustsRoleChecks: boolean = false,
): Promise<ProgramFacts[]> {
  const owned = Map.groupBy(ports, port => findOwner(port, proxies))
  const found = [...owned].map(async ([proxy, own]) => {
    if (proxy?.config.ok)
      return gatherProxy(
        proxy,
        proxy.config.value,
        own,
        trustsRoleChecks,
        restrictProbes(probes, proxy.distrust),
        deadline,
      )
    const others: ProgramFacts[] = await gatherOthers(own, probes, deadline)
    return [...others, ...proxies.flatMap(proxy => describeUnreadableProxy(proxy, own, others, probes))]
  })
  return (await Promise.all(found)).flat()
}

/** Describes a proxy whose files cannot be read. It may serve each port that no other program is known to have. */
function describeUnreadableProxy(
  { name, unit, config, distrust }: FoundProxy,
  ports: readonly LocallyServedPort[],
  others: readonly ProgramFacts[],
  probes: Probes,
): ProgramFacts | [] {
  const foreign = new Set(
    others.flatMap(other => (unit !== undefined && other.unit !== unit ? other.services : [])),
  )
  const services: string[] = ports.flatMap(({ key }) => (foreign.has(key) ? [] : key))
  if (config.ok || services.length === 0) return []
  if (distrust?.fault) probes.noteDistrust?.(distrust.fault)
  noteGap(`the backends of ${name}`, config, probes)
  return {
    ...withoutTree({ name, services }),
    sources: [reportSource(`the configuration of ${name}`, config)],
  }
}

function listListenersOfPort({ vip, port }: LocallyServedPort, config: ProxyConfig): ProxyListener[] {
  return findProxyListeners({ address: vip, port }, config)
}

/**
 * Returns the proxy that listens on a port. One that binds the VIP itself wins over one that listens on all addresses.
 * `proxies` begins with the genuine ones (started by root or by their unit), and those win over all others.
 */
function findOwner(port: LocallyServedPort, proxies: readonly FoundProxy[]): FoundProxy | undefined {
  const findEntrance = ({ config }: FoundProxy) =>
    config.ok ? listListenersOfPort(port, config.value)[0] : undefined
  const fitting: FoundProxy[] = proxies.filter(findEntrance)
  const best: FoundProxy[] = fitting.filter(({ isGenuine }) => isGenuine === fitting[0]?.isGenuine)
  return best.find(proxy => findEntrance(proxy)?.address) ?? best[0]
}

/** Gathers the websites and pools behind these ports, the states of their servers, and changes that the proxy has not loaded. */
async function gatherProxy(
  proxy: FoundProxy,
  config: LocatedConfig,
  ports: readonly LocallyServedPort[],
  trustsRoleChecks: boolean,
  probes: Probes,
  deadline: Deadline,
): Promise<ProgramFacts> {
  const { name, unit, distrust } = proxy
  if (distrust?.fault) probes.noteDistrust?.(distrust.fault)
  const entrances = new Map(ports.map(port => [port.key, listListenersOfPort(port, config)]))
  const reached: ProxyListener[] = [...entrances.values()].flat()
  for (const { subject, reason } of reached.flatMap(({ gaps }) => gaps))
    noteGap(subject, failure('missing', reason), probes)
  const websites: Website[] = listWebsites(entrances)
  const servicesByPool = new Map<string, Set<string>>()
  for (const website of websites)
    for (const pool of listPoolNames([website]))
      for (const key of website.services) servicesByPool.getOrInsertComputed(pool, () => new Set()).add(key)
  const used = config.pools.flatMap(pool => {
    const first = ports.find(({ key }) => servicesByPool.get(pool.name)?.has(key))
    return first === undefined ? [] : { ...pool, servers: pool.servers.map(server => addPort(server, first)) }
  })
  const edit = await findEdit(proxy, config, probes)
  const services: string[] = ports.map(({ key }) => key)
  const sources: SourceReport[] = [reportSource(`the configuration of ${name}`)]
  const request: ProxyObservationRequest = {
    noteSource: report => sources.push(report),
    proxy,
    config,
    services,
    entrances: reached,
    pools: truncatePools(used, name, probes),
    isEdited: edit?.isOfConfig === true,
    trustsRoleChecks,
  }
  const [{ pools: watched, full = new Map(), nearlyFull, findTraffic, ...rest }, change, rivals] =
    await Promise.all([
      proxy.reader.observe(request, probes, deadline),
      edit && testChange(proxy, config, edit.time, probes, deadline),
      findDuplicateProxies(proxy.family, proxy.others, ports, probes, deadline),
    ])
  const pools: Pool[] = truncatePools(watched, name, probes).map(pool => ({
    ...pool,
    services: ports.flatMap(({ key }) => (servicesByPool.get(pool.name)?.has(key) ? key : [])),
    servers: pool.servers.map(({ link: _, ...server }) => server),
  }))
  const listSkipped = (key: 'forAcme' | 'foreign'): string[] | undefined => {
    const names: string[] = uniq(reached.flatMap(listener => listener[key] ?? [])).filter(
      each => !servicesByPool.has(each),
    )
    if (names.length === 0) return undefined
    const reason: string =
      key === 'forAcme'
        ? 'its server may only run during a renewal of certificates'
        : 'it has a public name in another domain'
    noteGap(`the pool ${joinWords(names, 2)}`, failure('missing', reason), probes)
    return names.slice(0, maxPerWebsite)
  }
  const patterns: string[] = uniq(reached.flatMap(({ namePatterns = [] }) => namePatterns))
  const listServices = (frontend: string): string[] =>
    services.filter(key =>
      entrances.get(key)?.some(listener => frontend === '' || listener.name === frontend),
    )
  const isCut: boolean = websites.length > limits.websites
  if (isCut) noteGap(`some websites of ${name}`, failureForExceededLimit(limits.websites), probes)
  return {
    name,
    unit,
    process: proxy.alias,
    services,
    websites: websites
      .slice(0, limits.websites)
      .map(website => ({ ...website, traffic: findTraffic?.(website) })),
    pools: nameUniquely(joinRoles(await markUsedPools(pools, services, probes))).map(markBackups),
    hasUnknownPools:
      pools.length < used.length || isCut || reached.some(({ gaps }) => gaps.length > 0) || undefined,
    skippedPools: listSkipped('forAcme'),
    foreignPools: listSkipped('foreign'),
    namePatterns:
      patterns.length === 0
        ? undefined
        : patterns.slice(0, maxPerWebsite).map(pattern => shorten(clean(pattern), 80)),
    isEdited: request.isEdited || (await hasEditedList(proxy, config, probes)) || undefined,
    certificateFiles: await examineCertificates(proxy, config, probes),
    sources: limitSources(sources),
    load: { id: proxy.started, seconds: Math.max(0, Math.round((deadline.today() - proxy.loaded) / 1000)) },
    change,
    rivals: rivals.length === 0 ? undefined : rivals,
    ...rest,
    full: [...full].flatMap(([frontend, limit]) => {
      const own: string[] = listServices(frontend)
      return own.length === 0 ? [] : { services: own, limit }
    }),
    nearlyFull: nearlyFull?.flatMap(usage => {
      const own =
        usage.scope === 'pool' ? [...(servicesByPool.get(usage.name) ?? [])] : listServices(usage.name)
      return own.length === 0 ? [] : { ...usage, services: own }
    }),
    reload: unit && formatReload(proxy),
    socket: config.statistics.find(({ isAdmin }) => isAdmin)?.address,
  }
}

/**
 * Lists the websites of all services. A website that several services reach in the same way is listed once.
 * @param entrances by service key
 */
function listWebsites(entrances: ReadonlyMap<string, readonly ProxyListener[]>): Website[] {
  const found = new Map<string, Website & { readonly services: string[]; access?: WebsiteAccess[] }>()
  for (const [key, own] of entrances)
    for (const { access, ...whole } of own.flatMap(({ websites }) => websites)) {
      const routes = [...new Map(whole.routes.map(route => [`${route.path} ${route.pool}`, route])).values()]
      for (const names of splitNames(whole.names)) {
        if (found.size > limits.websites) break
        const website = { ...whole, names, routes: routes.slice(0, limits.backEnds) }
        const known = found.getOrInsertComputed(JSON.stringify(website), () => ({ ...website, services: [] }))
        if (known.services.includes(key)) continue
        known.services.push(key)
        if (access !== undefined) known.access = [...(known.access ?? []), { service: key, ...access }]
      }
    }
  return [...found.values()]
}

/**
 * Splits a long list of names into chunks. A file may list hundreds of names for one pool.
 * Each chunk counts as one website, so that no name is lost.
 */
function splitNames(names: readonly string[]): (readonly string[])[] {
  const length: number = Math.max(1, Math.ceil(names.length / maxPerWebsite))
  return Array.from({ length }, (_, at) => names.slice(at * maxPerWebsite, (at + 1) * maxPerWebsite))
}

/** Adds the port of the service to a server that has none. HAProxy then uses the port to which the client connected. */
function addPort(server: ConfiguredBackend, { port }: LocallyServedPort): ConfiguredBackend {
  const endpoint = server.address.startsWith('/') ? undefined : parseEndpoint(server.address)
  return endpoint === undefined || endpoint.port !== undefined || endpoint.host.includes(':')
    ? server
    : { ...server, address: `${endpoint.host}:${port}` }
}

function failureForExceededLimit(limit: number): Failure {
  return failure('malformed', `it has more than the limit of ${formatCount(limit)}`)
}

/** Keeps the first pools that together have at most `limits.backEnds` servers. */
function truncatePools(pools: readonly ConfiguredPool[], program: string, probes: Probes): ConfiguredPool[] {
  let left: number = limits.backEnds
  const kept: ConfiguredPool[] = pools.filter(({ servers }) => {
    left -= Math.max(1, servers.length)
    return left >= 0
  })
  if (left < 0) noteGap(`some backends of ${program}`, failureForExceededLimit(limits.backEnds), probes)
  return kept
}

/** Makes each server name stand for one host. If pools use a name for different hosts, it becomes `POOL/NAME`, as in HAProxy. */
function nameUniquely(pools: readonly Pool[]): Pool[] {
  const hosts = new Map<string, Set<string>>()
  for (const { name, address } of pools.flatMap(({ servers }) => servers))
    hosts.getOrInsertComputed(name, () => new Set()).add(address.replace(/:\d+$/, ''))
  return pools.map(pool => ({
    ...pool,
    servers: pool.servers.map(server =>
      hosts.get(server.name)?.size === 1 ? server : { ...server, name: `${pool.name}/${server.name}` },
    ),
  }))
}

/** Gathers the recent log errors of programs that are not known proxies. Only their logs show what is wrong inside them. */
async function gatherOthers(
  ports: readonly LocallyServedPort[],
  probes: Probes,
  deadline: Deadline,
): Promise<ProgramFacts[]> {
  if (!(await probes.describeFile('/run/systemd/system')).ok) return []
  const listeners = await listListeners(new Set(ports.map(({ port }) => port)), probes, deadline)
  const byUnit = Map.groupBy(ports, ({ port }) => {
    const [only, other] = new Set(
      listeners.flatMap(listener => (listener.port === port ? [listener.unit] : [])),
    )
    return other === undefined ? only : undefined
  })
  const found = [...byUnit].slice(0, maxUnits).map(async ([unit, own]): Promise<ProgramFacts[]> => {
    if (unit === undefined) return []
    const lines = await readUnitLog(unit, false, probes, deadline)
    const now: number = deadline.today()
    const services: string[] = own.map(({ key }) => key)
    const error = findFrequentError(selectErrors(lines, now - recentMs), now)
    return [{ name: unit, unit, services, websites: [], pools: [], error }]
  })
  return (await Promise.all(found)).flat()
}
