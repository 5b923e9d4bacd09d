/**
 * Measures the traffic of nginx from its access logs: for each website, pool and server on a director, and for each port on
 * a real server.
 */

import { noteGap, type Probes } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import type { NoteSource } from '#pools/source.ts'
import { listPoolNames, type Website } from '#pools/tree.ts'
import { joinPortGroups, type PortGroup } from '#proxy/port-groups.ts'
import {
  type ConfiguredBackend,
  type ConfiguredPool,
  measureConfig,
  nameProxyStateFile,
  type PortsRequest,
  type PortsTraffic,
  type ProxyListener,
  type ProxyObservation,
  type ProxyObservationRequest,
} from '#proxy/proxy.ts'
import { attachTraffic, keyOfAll, keyOfServer } from '#traffic/keys.ts'
import type { LoggedRequest } from '#traffic/logged-request.ts'
import { hasImpact } from '#traffic/past.ts'
import { followRequests, type ParsedAccessLog } from '#traffic/requests.ts'
import { bucketRangeSeconds, slowMs, type Traffic } from '#traffic/traffic.ts'
import { type EarlierVisits, isAffected, loadVisits } from '#traffic/visitors/visits.ts'
import { chooseLogs, type EndsRequest, type LogEnd, readLogEnds, type UsableLog } from './ends.ts'
import {
  type ErrorLine,
  isServerError,
  prepareBreaks,
  prepareEndings,
  type RequestErrorCause,
} from './failures.ts'
import type { AccessLine } from './format.ts'
import { explainAmbiguous } from './obstacles.ts'
import { type PoolNames, preparePaths, type RequestPath } from './request-paths.ts'
import type { AccessLog, NginxConfig, NginxSite } from './sites.ts'
import { reportUnlogged } from './sources.ts'

/**
 * Returns the key of a website, which includes its pools.
 * A block for port 80 that only redirects has the same name as its website.
 */
function keyOfWebsite(website: Pick<Website, 'names' | 'routes'>): string {
  return `website ${website.names[0]} ${listPoolNames([website])}`
}

/** Returns a function that tests whether a website listens on one of these addresses and ports. */
function matchSites(entrances: readonly ProxyListener[]): (site: NginxSite) => boolean {
  const format = ({ address, ports }: NginxSite['listens'][number]): string => `${address} ${ports}`
  const reached = new Set<string>(entrances.map(format))
  return ({ listens }) => listens.some(listen => reached.has(format(listen)))
}

function formatUpstream({ address }: ConfiguredBackend): string {
  return address.startsWith('/') ? `unix:${address}` : address
}

function listPoolNamesInLog(pools: readonly ConfiguredPool[], format = formatUpstream): PoolNames {
  return new Map(pools.map(({ name, servers }) => [name, new Set([name, ...servers.map(format)])]))
}

function findSingleValue<Each>(all: readonly (Each | undefined)[]): Each | undefined {
  const [only, other] = new Set(all.filter(each => each !== undefined))
  return other === undefined ? only : undefined
}

function noteAmbiguous(logs: readonly UsableLog[], probes: Probes): void {
  const log: UsableLog | undefined = logs.find(({ lineFormat }) => lineFormat.ambiguous.length > 0)
  if (log !== undefined)
    noteGap('some fields of the access log', explainAmbiguous(log.format, log.lineFormat.ambiguous), probes)
}

/**
 * Measures the traffic of the websites, pools and servers.
 * `inLog` returns the address to which nginx has resolved the name of a server.
 */
export async function addTraffic(
  { proxy, services, config, pools, entrances = [], noteSource = () => {} }: ProxyObservationRequest,
  inLog: (server: ConfiguredBackend) => string,
  errors: readonly ErrorLine[],
  probes: Probes,
  deadline: Deadline,
): Promise<Pick<ProxyObservation, 'pools' | 'traffic' | 'findTraffic'>> {
  const { sites = [] }: NginxConfig = config
  const own = new Set<NginxSite>(sites.filter(matchSites(entrances)))
  const format = (server: ConfiguredBackend): string => formatUpstream({ ...server, address: inLog(server) })
  const servers = new Map<string | undefined, ReadonlyMap<string, string>>(
    pools.map(pool => [
      pool.name,
      new Map(pool.servers.map(server => [format(server), keyOfServer(pool.name, server.name)])),
    ]),
  )
  const siteKeys = new Map<NginxSite, string>(sites.map(site => [site, keyOfWebsite(site.website)]))
  const logs: UsableLog[] = chooseLogs(sites, site => own.has(site))
  reportUnlogged([...own], logs).forEach(noteSource)
  noteAmbiguous(logs, probes)
  const request: LogRequest = {
    name: nameProxyStateFile({ proxy, services }, 'log'),
    config: measureConfig(proxy, config),
    logs,
    worker: proxy.worker,
    noteSource,
    poolNames: listPoolNamesInLog([...config.pools, ...pools], format),
    readErrors: async () => errors,
    listKeys(paths, { upstream = '' }) {
      if (!paths.some(({ site }) => own.has(site))) return []
      const pool: string | undefined = findSingleValue(paths.map(path => path.pool))
      const website: string | undefined = findSingleValue(paths.map(({ site }) => siteKeys.get(site)))
      const keys = [keyOfAll, website, servers.has(pool) ? pool : undefined, servers.get(pool)?.get(upstream)]
      return keys.filter(key => key !== undefined)
    },
    // Only the key of a server has a line break, after the name of its pool.
    listSiblings: key => (key.includes('\n') ? [...(servers.get(key.split('\n')[0])?.values() ?? [])] : []),
  }
  const all: ReadonlyMap<string, Traffic> = await followLogs(request, probes, deadline)
  const find = (key: string): Traffic[] | undefined => {
    const traffic: Traffic | undefined = all.get(key)
    return traffic && [traffic]
  }
  return { ...attachTraffic(pools, find), findTraffic: website => find(keyOfWebsite(website)) }
}

/** Measures the traffic of each port on a real server. Ports that share a log without $server_port get one result. */
export async function readPortsTraffic(
  { proxy, config, ports, noteSource = () => {} }: PortsRequest,
  readErrors: LogRequest['readErrors'],
  probes: Probes,
  deadline: Deadline,
): Promise<PortsTraffic[]> {
  const { sites = [] }: NginxConfig = config
  const reached = ports.map(port => ({ ...port, sites: new Set(sites.filter(matchSites(port.entrances))) }))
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
        logs.flatMap(log => (log.sites.some(site => own.has(site)) ? nameLines(log, port) : [])),
      ),
    })),
  )
  const request: LogRequest = {
    name: nameProxyStateFile({ proxy, services: ports.map(({ key }) => key) }, 'log'),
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

/** What `followLogs` needs to turn the access logs into the traffic of some subjects, such as pools or ports. */
interface LogRequest extends EndsRequest, Pick<ParsedAccessLog, 'name' | 'config' | 'isOfRealServer'> {
  readonly poolNames: PoolNames
  readErrors(): Promise<readonly ErrorLine[]>
  /** The subjects for which a request counts. It may only use the status, the port and the upstream of the line. */
  listKeys(paths: readonly RequestPath[], line: AccessLine, log: UsableLog): readonly string[]
  /** The subjects that the log shows if it shows this one, although they may have had no request. */
  listSiblings(key: string): readonly string[]
}

/** The User-Agent of the test requests, and of the usual health checks. */
const ofCheck: RegExp =
  /^(?:KeepAliveClient|check_\w+[ /]|lvs-checks\/|kube-probe\/|ELB-HealthChecker\/|GoogleHC\/|Consul Health Check|Blackbox.Exporter\/)/
/** A rate limit is too tight if it rejects more than so many clients, and more than half of all. */
const maxLimited: number = 2

/** The routes that a request may have taken through nginx (`ways`), and the subjects for which it counts (`keys`). */
interface Assigned {
  readonly ways: readonly RequestPath[]
  readonly keys: readonly string[]
  readonly hasPool: boolean
}

interface Entry extends Assigned {
  readonly line: AccessLine
}

/** Reads the ends of the access logs, classifies each request, and returns the traffic by the key of each subject. */
async function followLogs(
  request: LogRequest,
  probes: Probes,
  deadline: Deadline,
): Promise<Map<string, Traffic>> {
  const { name, config, isOfRealServer, logs } = request
  const earlier: EarlierVisits = await loadVisits(
    { name, isDelayed: logs.some(log => log.isDelayed) },
    probes,
    deadline,
  )
  const now: number = deadline.today()
  let isReadable: boolean = logs.length > 0
  const noteSource: NoteSource = report => {
    isReadable &&= report.isReadable
    request.noteSource(report)
  }
  const ends: LogEnd[] = await readLogEnds({ ...request, noteSource }, probes, { start: earlier.start, now })
  const read = new Set<AccessLog>(ends.map(({ log }) => log.origin))
  const bySubject = new Map<string, LogEnd[]>()
  const entries: Entry[] = ends.flatMap(end => listEntries(end, read, bySubject, request))
  const since = new Map<string, number>([...bySubject].map(([key, own]) => [key, findStart(own)]))
  // An outage causes silence, so earlier failures stay visible in an idle log.
  const affected = new Set(isReadable ? earlier.visits.filter(isAffected).flatMap(({ keys }) => keys) : [])
  const ofIdle: number = Math.max(earlier.start, ...ends.map(end => end.since))
  for (const key of affected)
    for (const each of [key, ...request.listSiblings(key)]) since.getOrInsert(each, ofIdle)
  if (since.size === 0) return new Map()
  const errors: readonly ErrorLine[] = await request.readErrors()
  const findEnding = prepareEndings(errors)
  const findBreak = prepareBreaks(errors)
  const endings = entries.map(({ line, ways: paths }) =>
    isServerError(line) ? findEnding(line, paths) : findBreak(line),
  )
  // A request that a rate limit has rejected only counts as a failure if the limit is too tight.
  const ofLimit = isLimitTight(entries, endings) ? 'proxy' : 'deliberate'
  const latest: number = since.values().reduce((one, other) => Math.max(one, other))
  const requests: LoggedRequest[] = []
  for (const [at, entry] of entries.entries()) {
    const ending: RequestErrorCause | undefined = endings[at]
    const kind = ending === 'limited' ? ofLimit : ending === 'exhausted' ? 'proxy' : ending
    if (kind === 'deliberate' && ending === 'limited') continue
    // An error that the configuration asks for gets no keys. It then only counts if its page has worked before.
    const keys: readonly string[] = kind === 'deliberate' ? [] : entry.keys
    const { time, status, client, path, upstream } = entry.line
    requests.push({
      // On average, a request has ended in the middle of its second.
      time: time % 1000 === 0 ? time + 500 : time,
      keys: time >= latest ? keys : keys.filter(key => time >= (since.get(key) ?? 0)),
      status,
      // nginx limits the size of a body by default.
      isOfProxy: upstream === '' || (entry.hasPool && !upstream && status === 413),
      failure: kind === undefined || kind === 'deliberate' ? undefined : { kind, code: status },
      ms: findTime(entry),
      // No client is to blame if nginx lacks space or connections, so each such request counts as a visitor.
      client: ending === 'exhausted' ? `${time} ${at}` : client,
      path,
    })
  }
  // Without the User-Agent, the test requests cannot be removed.
  const hasOwn: boolean = ends.some(({ log }) => log.lineFormat.groups.agent === undefined)
  const all = await followRequests(
    { name, config, isOfRealServer, requests, since, earlier, hasOwn },
    probes,
    deadline,
  )
  const isIdle: boolean = requests.every(({ time }) => now - time > bucketRangeSeconds * 1000)
  return isIdle && !all.values().some(({ past }) => past?.some(hasImpact)) ? new Map() : all
}

/**
 * Returns the time since which these logs have all requests.
 * A log that was read completely lacks nothing before its first line, so it must not shorten the others.
 */
function findStart(ends: readonly LogEnd[]): number {
  const ofCut: number[] = ends.flatMap(({ cutAt, since }) => (cutAt === undefined ? [] : since))
  return ofCut.length > 0 ? Math.max(...ofCut) : Math.min(...ends.map(({ since }) => since))
}

/** Assigns the lines of a log to their subjects, and adds the log to `bySubject` for each subject that it shows. */
function listEntries(
  end: LogEnd,
  read: ReadonlySet<AccessLog>,
  bySubject: Map<string, LogEnd[]>,
  { poolNames, listKeys, listSiblings }: LogRequest,
): Entry[] {
  const { log, lines, since: start } = end
  const shown = new Set<string>()
  const assign = preparePaths(log.sites, poolNames, (paths, line): Assigned => {
    // An error page has the log of its own location, which then only gets the failures of an unlogged one.
    const isLogged: boolean = paths.some(({ place }) => place.logs.some(log => read.has(log)))
    const keys: readonly string[] = isLogged ? listKeys(paths, line, log) : []
    for (const key of keys) shown.add(key)
    return { ways: paths, keys, hasPool: paths.some(({ pool }) => pool !== undefined) }
  })
  const entries: Entry[] = []
  for (const line of lines) {
    const assigned =
      line.time < start || line.path === '' || ofCheck.test(line.agent ?? '') ? undefined : assign(line)
    if (assigned?.keys.length)
      entries.push({ line, ways: assigned.ways, keys: assigned.keys, hasPool: assigned.hasPool })
  }
  for (const key of new Set([...shown].flatMap(each => [each, ...listSiblings(each)])))
    bySubject.getOrInsert(key, []).push(end)
  return entries
}

function isLimitTight(
  entries: readonly Entry[],
  endings: readonly (RequestErrorCause | undefined)[],
): boolean {
  const countClients = (some: readonly Entry[]): number => new Set(some.map(({ line }) => line.client)).size
  const limited: number = countClients(entries.filter((_, at) => endings[at] === 'limited'))
  return limited > maxLimited && limited > countClients(entries) / 2
}

/** Returns the response time of a request, only if it shows how long the servers need. */
function findTime({ line: { status, upstream, ms = Number.NaN }, hasPool }: Entry): number | undefined {
  // A client that gives up late has waited at least so long.
  if (status === 499) return ms >= slowMs ? ms : undefined
  const isAnswer: boolean = status >= 200 && status < (upstream ? 500 : 400) && !(hasPool && upstream === '')
  return isAnswer && ms >= 0 ? ms : undefined
}
