/** What all proxies have in common: a process, files with ports that lead to pools, and ways to observe their servers. */

import type { Deadline, Gap } from '@lvs/plugin'
import { isOfLoopback, parseAddress } from '#core/address.ts'
import { groupAlike } from '#core/group-alike.ts'
import type { Setting } from '#core/setting.ts'
import type { Process } from '#parsers/host/processes.ts'
import type { Distrust } from '#probe/distrust.ts'
import type { LoggedError } from '#probe/host/unit-log.ts'
import type { Statistics } from '#probe/net/statistics.ts'
import type { Probes } from '#probe/probes.ts'
import type { NoteSource } from '../source.ts'
import type { LoadedConfig } from '../traffic/pages/page.ts'
import type { Traffic } from '../traffic/traffic.ts'
import { type Access, maxPages, type Page, type Pool, type Server, type Website } from '../tree.ts'
import type { ProxyFiles } from './files.ts'

/** The part of an adapter that runs on a director. */
export interface ProxyReader {
  /** The command line of its first process, and the files and folders that it names. undefined if it serves nobody. */
  readCommand(line: readonly string[]): Pick<RunningProxy, 'words' | 'paths'> | undefined
  /** The process whose start shows the last reload. @param children the newest first */
  findWorker(children: readonly Process[], probes: Probes): Promise<Process | undefined>
  readConfig(paths: readonly string[], files: ProxyFiles): Promise<ProxyConfig>
  /** The arguments that test its files. Only the check needs those in `own`. */
  spellTest(paths: readonly string[]): { readonly usual: readonly string[]; readonly own: readonly string[] }
  /** The lines of its error logs that show a lack of something. */
  readonly parseComplaints?: (text: string) => Complaint[]
  observe(request: WatchRequest, probes: Probes, deadline: Deadline): Promise<Watched>
  /** On a real server. It reports nothing else, and connects to no back end. */
  readTraffic(request: PortsRequest, probes: Probes, deadline: Deadline): Promise<PortsTraffic[]>
}

export interface PortsRequest extends Pick<WatchRequest, 'proxy' | 'config' | 'noteSource'> {
  readonly ports: readonly {
    readonly key: string
    readonly port: number
    readonly entrances: readonly Entrance[]
  }[]
}

/** What the clients of some ports have got. It has several keys if no source tells these ports apart. */
export interface PortsTraffic {
  readonly keys: readonly string[]
  readonly traffic: readonly Traffic[]
}

/** A host may have several proxies, and checks for different services of each. */
export function nameMemory(
  { proxy, services }: Pick<WatchRequest, 'proxy' | 'services'>,
  part: string,
): string {
  return `${proxy.name}-${part}-${services.toSorted()[0]?.replace(/\W+/g, '-')}-${services.length}`
}

export function measureConfig(
  { loaded }: RunningProxy,
  { entrances = [], pools = [] }: Partial<ProxyConfig>,
): LoadedConfig {
  // A typo in one of two blocks adds a name, but its repair must not look like a removal. So each name counts each time.
  const { length } = entrances.flatMap(({ websites }) => websites.flatMap(({ names }) => names))
  return { time: loaded, size: { websites: length, pools: pools.length } }
}

export interface RunningProxy {
  /** That of its balancer. */
  readonly name: string
  readonly process: string
  readonly reader: ProxyReader
  readonly unit: string | undefined
  readonly words: readonly string[]
  readonly paths: readonly string[]
  /** Root has started it, or it is the main process of the unit with its name. Every user can start a process with that name. */
  readonly isGenuine: boolean
  /** Another user than root may have chosen its sources, so the door does not open them. */
  readonly distrust: Distrust | undefined
  /** Its files load scripts, so their test would run code that the check has not read. */
  readonly runsCode: boolean
  /** The process that serves the clients, or one of them. */
  readonly worker: number
  /** When that has started, in milliseconds since the epoch. */
  readonly loaded: number
  /** The same in seconds since the boot. Unlike `loaded`, it is exactly the same in each look. */
  readonly started: number
}

export interface ProxyConfig {
  readonly entrances: readonly Entrance[]
  readonly pools: readonly ConfiguredPool[]
  /** Other files that the proxy needs for a start, such as certificates. */
  readonly needs: readonly string[]
  /** The folders from which it serves files. */
  readonly roots?: readonly string[]
  /** The files and folders with the certificates that it shows to clients. */
  readonly certificates?: readonly string[]
  /** The maps and lists with names of websites. */
  readonly lists?: readonly string[] | undefined
  /** `isAdmin`: the socket also takes orders about servers. */
  readonly statistics: readonly (Statistics & { readonly isAdmin?: boolean })[]
  /** The files to which it logs its errors. */
  readonly errorLogs?: readonly string[]
  readonly resources?: ProxyNeeds
  /** Its test needs the environment of the running process. */
  readonly usesEnvironment?: true | undefined
  /** Its log does not show each server that is down. */
  readonly isQuiet?: true | undefined
  readonly requestLog?: RequestLog
  /** Its counters outlast a reload. */
  readonly keepsCounters?: true | undefined
  /** Its lines, without their secrets. */
  readonly listSettings?: () => Setting[]
  /** It asks for the addresses of some servers again, also without a reload. */
  readonly followsDns?: boolean
}

/** How HAProxy logs its requests. */
export interface RequestLog {
  /** Those of all frontends. Empty if a client may write the beginning of some lines, and so forge the others. */
  readonly formats: readonly string[]
  /** It may lack requests of some kinds, such as all that succeed. */
  readonly isFiltered: boolean
}

/** The folders to which a proxy may write, and the connections that each worker may have. */
export interface ProxyNeeds extends Readonly<Record<'temporary' | 'logs' | 'caches', readonly string[]>> {
  readonly connections: number
}

export interface Complaint {
  readonly lacks: 'disk' | 'files' | 'connections' | 'ports'
  /** Milliseconds since the epoch. */
  readonly time: number
}

/** With the files and folders that it was read from. */
export interface LocatedConfig extends ProxyConfig {
  readonly files: readonly string[]
  /** Those that a pattern has found in a folder. */
  /** See ProxyFiles. */
  readonly pasted?: readonly string[]
  readonly listed: readonly string[]
}

/** An address with ports on which the proxy listens. */
export interface Entrance {
  /** The frontend of HAProxy. */
  readonly name: string
  /** undefined: each address. */
  readonly address: string | undefined
  readonly ports: readonly [from: number, to: number]
  readonly websites: readonly ListedWebsite[]
  /** The regular expressions that choose more websites. */
  readonly namePatterns?: readonly string[] | undefined
  /** The pools that only serve the renewal of certificates. */
  readonly forAcme: readonly string[]
  /** The pools of other companies. */
  readonly foreign?: readonly string[] | undefined
  /** The parts of its way that the files do not show. */
  readonly gaps: readonly Omit<Gap, 'actions'>[]
}

/** The kernel prefers a socket on the address itself to one on each address. Without an address, all count that other hosts can reach. */
export function findEntrances(
  { address, port }: { readonly address: string | undefined; readonly port: number },
  { entrances }: ProxyConfig,
): Entrance[] {
  const own: Entrance[] = entrances.filter(({ ports: [from, to] }) => from <= port && port <= to)
  if (address === undefined) return own.filter(each => !isOfLoopback(each.address ?? ''))
  const bound: Entrance[] = own.filter(each => each.address === address)
  return bound.length > 0 ? bound : own.filter(each => each.address === undefined)
}

export interface ListedWebsite extends Omit<Website, 'services' | 'access'> {
  readonly access?: Omit<Access, 'service'> | undefined
}

export interface ConfiguredPool extends Omit<Pool, 'services' | 'servers'> {
  readonly servers: readonly ListedServer[]
}

/** A server with what its file says about the way to it. */
export interface ListedServer extends Server {
  readonly link: {
    /** The seconds between two health checks. Absent without any. */
    readonly checkSeconds?: number | undefined
    /** Its health check asks another port than its clients use, such as that of Patroni. */
    readonly isCheckedElsewhere?: true | undefined
    readonly check?: CheckRequest | undefined
    /** The proxy tries another server if this one refuses a client. */
    readonly triesOthers?: true | undefined
    /** The proxy keeps trying this server after its errors. */
    readonly isNeverSuspended?: true | undefined
    /** A connection of the check would differ from that of the proxy, for example in its source. */
    readonly isUntestable?: true | undefined
    /** Its health check waits for the role of Redis, so a follower looks like a server that hangs. */
    readonly isRedis?: true | undefined
    /** Its health check asks for the active Vault, so the status tells a standby from a fault. */
    readonly isVault?: true | undefined
    /** Its health check asks Patroni for its role, without TLS. */
    readonly isPatroni?: true | undefined
    /** It speaks HTTP without TLS, so it expects no goodbye. */
    readonly isHttp?: true | undefined
    readonly usesTls?: true | undefined
    readonly proxyProtocol?: 1 | 2 | undefined
  }
}

/** The request of a health check with HTTP. */
export interface CheckRequest {
  readonly method: string
  readonly path: string
  readonly version: '1.0' | '1.1'
  readonly host: string | undefined
  readonly port?: string | undefined
}

export interface WatchRequest {
  readonly proxy: RunningProxy
  readonly config: ProxyConfig
  /** The ports of the VIPs, as formatService() writes them. */
  readonly services: readonly string[]
  /** Those behind the ports of the VIPs. */
  readonly pools: readonly ConfiguredPool[]
  /** The proxy has not loaded these files. */
  readonly isEdited: boolean
  /** Those of the services. */
  readonly entrances?: readonly Entrance[]
  readonly noteSource?: NoteSource | undefined
}

/** The connections that count for one limit. That of a pool is the sum for its servers. */
export interface Usage {
  readonly scope: 'process' | 'frontend' | 'pool'
  /** Empty for the process. */
  readonly name: string
  readonly used: number
  readonly limit: number
}

export interface Watched {
  readonly pools: readonly ConfiguredPool[]
  /** The limit of each entrance that has reached it. The empty name stands for the whole process. */
  readonly full?: ReadonlyMap<string, number>
  readonly nearlyFull?: readonly Usage[]
  readonly error?: LoggedError | undefined
  readonly lacksStatistics?: true | undefined
  /** See Tree. */
  readonly traffic?: readonly Traffic[] | undefined
  findTraffic?(website: Website): readonly Traffic[] | undefined
}

/** An older error says little about a request that fails now. */
export const recentMs: number = 120_000

/** Such a server only runs while a certificate is renewed. Its name alone proves nothing. */
export function isForAcme(path: string, pool: string): boolean {
  const isWellKnown: boolean = /^\^?\/\\?\.well-known/.test(path)
  return isWellKnown && (path.includes('acme') || /acme|lets_?-?encrypt|certbot/i.test(pool))
}

/** `shop.example.com`, `*.example.com`. undefined for a pattern or an address. */
export function readHostName(word: string): string | undefined {
  const name: string = word.toLowerCase().replace(/:\d+$/, '')
  return /^\*?[a-z\d._-]{1,253}\*?$/.test(name) && /[a-z]/.test(name) ? name : undefined
}

/** A path may contain a secret, so only up to two plain words of it leave the director. */
export function readPath(word: string): string | undefined {
  return /^(?:\/\.?[a-z][a-z_-]{0,19}\d?){1,2}(?=\/?$)/.exec(word)?.[0]
}

/** The first page of each pool. `/` stands for its own. */
export function choosePages(pages: readonly Page[]): Page[] {
  const { root = [], others = [] } = Object.groupBy(pages, ({ path }) => (path === '/' ? 'root' : 'others'))
  const usable: Page[] = others.filter(({ path, pool }) => pool !== undefined && readPath(path) !== undefined)
  const byPool = groupAlike([...root.slice(0, 1), ...usable], ({ pool }) => pool)
  return byPool.map(([first]) => first).slice(0, maxPages)
}

/** `*:80`, `:::80`, `[::1]:80`, `192.0.2.10:80-89`. A name counts as each address. undefined without a port. */
export function parseListening(text: string): Pick<Entrance, 'address' | 'ports'> | undefined {
  const [, host = '', from, to = from] = /^\[?(.{0,255}?)\]?:(\d{1,5})(?:-(\d{1,5}))?$/.exec(text) ?? []
  if (from === undefined) return undefined
  const address: string | undefined = parseAddress(host)?.text
  return {
    address: address === '0.0.0.0' || address === '::' ? undefined : address,
    ports: [Number(from), Number(to)],
  }
}
