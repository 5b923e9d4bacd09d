/**
 * The types and helpers that all proxy adapters share: the process, its configuration with listeners and pools, and the
 * state of its servers.
 */

import { isLoopbackAddress, parseAddress } from '@lvs/host/addresses'
import { groupAlike, type Setting } from '@lvs/host/data'
import type { LoggedError } from '@lvs/host/log'
import type { Probes, UntrustedSourceFailure } from '@lvs/host/probes'
import type { HaproxyStatsEndpoint } from '@lvs/host/requests'
import type { Process } from '@lvs/host/system'
import type { Deadline, Gap } from '@lvs/plugin'
import { isPlainPath } from '@lvs/plugin/text'
import type { NoteSource } from '#pools/source.ts'
import {
  maxPages,
  type Pool,
  type Server,
  type Website,
  type WebsiteAccess,
  type WebsitePage,
} from '#pools/tree.ts'
import type { LoadedConfig } from '#traffic/pages/page.ts'
import type { Traffic } from '#traffic/traffic.ts'
import type { ProxyFiles } from './files.ts'

/** The part of an adapter that runs on a director. */
export interface ProxyReader {
  /**
   * Parses the command line of the master process, and returns its words and the files and directories that it names.
   * undefined if the process serves no clients.
   */
  readCommand(line: readonly string[]): Pick<RunningProxy, 'words' | 'paths'> | undefined
  /**
   * Finds the process whose start time shows the last reload.
   * @param children the newest first
   */
  findWorker(children: readonly Process[], probes: Probes): Promise<Process | undefined>
  readConfig(paths: readonly string[], files: ProxyFiles): Promise<ProxyConfig>
  /** Returns the arguments that test the configuration files. Only the check needs those in `own`. */
  formatTest(paths: readonly string[]): { readonly usual: readonly string[]; readonly own: readonly string[] }
  /** Parses the error log lines that show an exhausted resource. */
  readonly parseComplaints?: (text: string) => ResourceError[]
  observe(request: ProxyObservationRequest, probes: Probes, deadline: Deadline): Promise<ProxyObservation>
  /** Reads the traffic on a real server. It reports nothing else, and connects to no backend. */
  readTraffic(request: PortsRequest, probes: Probes, deadline: Deadline): Promise<PortsTraffic[]>
}

export interface PortsRequest extends Pick<ProxyObservationRequest, 'proxy' | 'config' | 'noteSource'> {
  readonly ports: readonly {
    readonly key: string
    readonly port: number
    readonly entrances: readonly ProxyListener[]
  }[]
}

/** The traffic of some ports. It has several keys if no source can distinguish these ports. */
export interface PortsTraffic {
  readonly keys: readonly string[]
  readonly traffic: readonly Traffic[]
}

/** Returns a name for the saved state of a proxy. A host may have several proxies, and checks for different services of each. */
export function nameProxyStateFile(
  { proxy, services }: Pick<ProxyObservationRequest, 'proxy' | 'services'>,
  part: string,
): string {
  return `${proxy.name}-${part}-${services.toSorted()[0]?.replace(/\W+/g, '-')}-${services.length}`
}

/** Returns the load time of a configuration, and its numbers of website names and pools. */
export function measureConfig(
  { loaded }: RunningProxy,
  { entrances = [], pools = [] }: Partial<ProxyConfig>,
): LoadedConfig {
  // A typo in one of two blocks adds a name, but its repair must not look like a removal. So each name counts each time.
  const { length } = entrances.flatMap(({ websites }) => websites.flatMap(({ names }) => names))
  return { time: loaded, size: { websites: length, pools: pools.length } }
}

export interface RunningProxy {
  /** The name of its balancer adapter. */
  readonly name: string
  readonly process: string
  readonly reader: ProxyReader
  readonly unit: string | undefined
  /** Its command line, and the configuration files and directories that this names. */
  readonly words: readonly string[]
  readonly paths: readonly string[]
  /**
   * True if root has started the process, or if it is the main process of the unit with its name.
   * Every user can start a process with that name.
   */
  readonly isGenuine: boolean
  /** Set if a user other than root may have chosen the proxy's sources. The privileged helper then does not open them. */
  readonly distrust: UntrustedSourceFailure | undefined
  /** True if the configuration loads scripts. A configuration test would then run code that the check has not read. */
  readonly runsCode: boolean
  /** The process that serves the clients, or one of them. */
  readonly worker: number
  /** The start time of `worker`, in milliseconds since the epoch. */
  readonly loaded: number
  /** The start time of `worker`, in seconds since the boot. Unlike `loaded`, it is exactly the same in each snapshot. */
  readonly started: number
}

export interface ProxyConfig {
  readonly entrances: readonly ProxyListener[]
  readonly pools: readonly ConfiguredPool[]
  /** Other files that the proxy needs for a start, such as certificates. */
  readonly needs: readonly string[]
  /** The directories from which the proxy serves files. */
  readonly roots?: readonly string[]
  /** The files and directories with the certificates that the proxy presents to clients. */
  readonly certificates?: readonly string[]
  /** The maps and lists with names of websites. */
  readonly lists?: readonly string[] | undefined
  /** The statistics sockets and pages. `isAdmin`: the socket also accepts commands that change servers. */
  readonly statistics: readonly (HaproxyStatsEndpoint & { readonly isAdmin?: boolean })[]
  /** The error log files. */
  readonly errorLogs?: readonly string[]
  readonly resources?: ProxyResources
  /** Set if a configuration test needs the environment of the running process. */
  readonly usesEnvironment?: true | undefined
  /** Set if the log does not show each server that is down. */
  readonly isQuiet?: true | undefined
  readonly requestLog?: RequestLog
  /** Set if the counters survive a reload. */
  readonly keepsCounters?: true | undefined
  /** Lists the configuration lines, without secrets. */
  readonly listSettings?: () => Setting[]
  /** True if the proxy resolves the names of some servers again, even without a reload. */
  readonly followsDns?: boolean
}

/** How HAProxy logs its requests. */
export interface RequestLog {
  /** The log formats of all frontends. Empty if a client may write the beginning of some lines, and so forge the others. */
  readonly formats: readonly string[]
  /** True if the log may lack requests of some kinds, such as all that succeed. */
  readonly isFiltered: boolean
}

/** The directories to which a proxy may write, and the maximum number of connections of each worker. */
export interface ProxyResources extends Readonly<Record<'temporary' | 'logs' | 'caches', readonly string[]>> {
  readonly connections: number
}

/** An error log line that says that the proxy has run out of a resource. */
export interface ResourceError {
  readonly lacks: 'disk' | 'files' | 'connections' | 'ports'
  /** Milliseconds since the epoch. */
  readonly time: number
}

/** A configuration with the files and directories that it was read from. */
export interface LocatedConfig extends ProxyConfig {
  readonly files: readonly string[]
  /** The lines with a lookalike character, such as a curly quote. */
  readonly pasted?: readonly string[]
  /** The files that a pattern has matched in a directory. */
  readonly listed: readonly string[]
}

/** An address with ports on which the proxy listens. */
export interface ProxyListener {
  /** The name of the HAProxy frontend. */
  readonly name: string
  /** undefined means all addresses. */
  readonly address: string | undefined
  readonly ports: readonly [from: number, to: number]
  readonly websites: readonly ListedWebsite[]
  /** The regular expressions that choose more websites. */
  readonly namePatterns?: readonly string[] | undefined
  /** The pools that only serve the renewal of certificates. */
  readonly forAcme: readonly string[]
  /** The pools of other companies. */
  readonly foreign?: readonly string[] | undefined
  /** The parts of the request path that the configuration files do not show. */
  readonly gaps: readonly Omit<Gap, 'actions'>[]
}

/**
 * Returns the listeners that serve an address and port.
 * The kernel prefers a socket on the address itself to a wildcard socket.
 * Without an address, returns all that other hosts can reach.
 */
export function findProxyListeners(
  { address, port }: { readonly address: string | undefined; readonly port: number },
  { entrances }: ProxyConfig,
): ProxyListener[] {
  const listeners: ProxyListener[] = entrances.filter(({ ports: [from, to] }) => from <= port && port <= to)
  if (address === undefined) return listeners.filter(listener => !isLoopbackAddress(listener.address ?? ''))
  const bound: ProxyListener[] = listeners.filter(listener => listener.address === address)
  return bound.length > 0 ? bound : listeners.filter(listener => listener.address === undefined)
}

export interface ListedWebsite extends Omit<Website, 'services' | 'access'> {
  readonly access?: Omit<WebsiteAccess, 'service'> | undefined
}

export interface ConfiguredPool extends Omit<Pool, 'services' | 'servers'> {
  readonly servers: readonly ConfiguredBackend[]
}

/** A server, with the configured way in which the proxy connects to it and checks it. */
export interface ConfiguredBackend extends Server {
  readonly link: {
    /** The seconds between two health checks. Absent without any. */
    readonly checkSeconds?: number | undefined
    /** The health check uses another port than the clients, such as that of Patroni. */
    readonly isCheckedElsewhere?: true | undefined
    /** The request of its HTTP health check, if the agent can repeat that at the port of the clients. */
    readonly check?: ProxyTestRequest | undefined
    /** The health check for a role. Unlike `check`, it may only go to its own port. */
    readonly roleCheck?: (ProxyTestRequest & { readonly usesTls: true | undefined }) | undefined
    /** The proxy tries another server if this one refuses a client. */
    readonly triesOthers?: true | undefined
    /** The proxy keeps trying this server after its errors. */
    readonly isNeverSuspended?: true | undefined
    /** A connection of the check would differ from that of the proxy, for example in its source. */
    readonly isUntestable?: true | undefined
    /** The health check waits for the role of Redis, so a follower looks like a server that hangs. */
    readonly isRedis?: true | undefined
    /** The health check tests for the active Vault, so the status distinguishes a standby from a fault. */
    readonly isVault?: true | undefined
    /** The health check queries Patroni for its role, without TLS. */
    readonly isPatroni?: true | undefined
    /** The server speaks HTTP without TLS, so it expects no closing message. */
    readonly isHttp?: true | undefined
    readonly usesTls?: true | undefined
    readonly proxyProtocol?: 1 | 2 | undefined
  }
}

/** The request of a health check with HTTP. */
export interface ProxyTestRequest {
  readonly method: string
  readonly path: string
  readonly version: '1.0' | '1.1'
  readonly host: string | undefined
  readonly port?: string | undefined
}

/** The input of `ProxyReader.observe`. */
export interface ProxyObservationRequest {
  readonly proxy: RunningProxy
  readonly config: ProxyConfig
  /** The ports of the VIPs, as formatService() writes them. */
  readonly services: readonly string[]
  /** The pools behind the ports of the VIPs. */
  readonly pools: readonly ConfiguredPool[]
  /** True if the configuration files have changed since the proxy loaded them. */
  readonly isEdited: boolean
  /** True if a backend that fails a health check for a role need not report another one. */
  readonly trustsRoleChecks?: boolean
  /** The listeners of the services. */
  readonly entrances?: readonly ProxyListener[]
  readonly noteSource?: NoteSource | undefined
}

/** The connections that count against one connection limit. For a pool, they are the sum for its servers. */
export interface ConnectionUsage {
  readonly scope: 'process' | 'frontend' | 'pool'
  /** Empty for the process. */
  readonly name: string
  readonly used: number
  readonly limit: number
}

/** The runtime state of a proxy: the result of `ProxyReader.observe`. */
export interface ProxyObservation {
  readonly pools: readonly ConfiguredPool[]
  /** The connection limit of each frontend that has reached it. The empty name stands for the whole process. */
  readonly full?: ReadonlyMap<string, number>
  readonly nearlyFull?: readonly ConnectionUsage[]
  readonly error?: LoggedError | undefined
  readonly lacksStatistics?: true | undefined
  /** All requests of the proxy, also those whose pool is unknown. */
  readonly traffic?: readonly Traffic[] | undefined
  findTraffic?(website: Website): readonly Traffic[] | undefined
}

/** The maximum age of a relevant log error. An older error says little about a request that fails now. */
export const recentMs: number = 120_000

/** True if a route only serves the challenges of ACME (RFC 8555), so no client of the website needs it. */
export function isForAcme(path: string): boolean {
  return /^\^?\/\\?\.well-known\\?\/acme/.test(path)
}

/** Returns a host name such as `shop.example.com` or `*.example.com`, without its port. undefined for a pattern or an address. */
export function readHostName(word: string): string | undefined {
  const name: string = word.toLowerCase().replace(/:\d+$/, '')
  return /^\*?[a-z\d._-]{1,253}\*?$/.test(name) && /[a-z]/.test(name) ? name : undefined
}

/** Returns a URL path that a test request may ask for: one or two directories, whose names are plain enough to leave the director. */
export function readPath(word: string): string | undefined {
  return isPlainPath(word) ? /^(?:\/\.?[a-z][a-z_-]*\d?){1,2}(?=\/?$)/.exec(word)?.[0] : undefined
}

/** Returns the first page of each pool. `/` stands for the pool that serves it. */
export function choosePages(pages: readonly WebsitePage[]): WebsitePage[] {
  const { root = [], others = [] } = Object.groupBy(pages, ({ path }) => (path === '/' ? 'root' : 'others'))
  const usable: WebsitePage[] = others.filter(
    ({ path, pool }) => pool !== undefined && readPath(path) !== undefined,
  )
  const byPool = groupAlike([...root.slice(0, 1), ...usable], ({ pool }) => pool)
  return byPool.map(([first]) => first).slice(0, maxPages)
}

/**
 * Parses a listen address such as `*:80`, `:::80`, `[::1]:80` or `192.0.2.10:80-89`. A host name counts as all addresses.
 * Returns undefined without a port.
 */
export function parseListening(text: string): Pick<ProxyListener, 'address' | 'ports'> | undefined {
  const [, host = '', from, to = from] = /^\[?(.{0,255}?)\]?:(\d{1,5})(?:-(\d{1,5}))?$/.exec(text) ?? []
  if (from === undefined) return undefined
  const address: string | undefined = parseAddress(host)?.text
  return {
    address: address === '0.0.0.0' || address === '::' ? undefined : address,
    ports: [Number(from), Number(to)],
  }
}
