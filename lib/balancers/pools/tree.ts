/**
 * The common model of every load balancer, as plain JSON: a service has websites, a website leads to pools, and a pool has
 * servers.
 */

import type { IpvsTrafficCounters } from '@lvs/host/ipvs'
import type { Replication } from '@lvs/host/requests'
import { uniq } from 'es-toolkit/array'
import type { Traffic } from '#traffic/traffic.ts'
import type { Defect, HealthCheckContrast } from './defect.ts'

/** The values of an observation about a server, such as whether it is alive. */
export const observations = ['yes', 'no', 'unknown'] as const
/** An observation that no source may have shown. */
export type YesNoUnknown = (typeof observations)[number]

/** The reasons why a balancer sends no new clients to a server. */
export const unusedReasons = [
  'failed', // the balancer has noticed its defect
  'other role', // the health check of its pool asks for a role that it does not have
  'backup', // it waits until the others have failed
  'maintenance',
  'draining', // it only keeps its old clients
  'missing', // the IPVS table lacks it
  'weight 0', // in the IPVS table, although keepalived.conf gives it a weight
  'spare', // keepalived.conf gives it weight 0
] as const

/** The roles that a server may have in a replicated database. */
export const roles = ['leader', 'follower', 'none', 'unknown'] as const

/** A real server of IPVS, or a backend of a proxy, as one director sees it. */
export interface Server {
  /** The name of the server. nginx has no names, so there it is the address. */
  readonly name: string
  /** `192.0.2.21:80`, `db.example.com:5432`, or the path of a socket. */
  readonly address: string
  /** Set if the file only has this host name, and nginx makes a server of each of its addresses. */
  readonly ofName?: string | undefined
  /** The name of its director or real server, or else its address. Only the model knows that. */
  readonly host?: string | undefined

  /** Whether the balancer sends new clients there. */
  readonly inUse: YesNoUnknown
  readonly whyUnused?: (typeof unusedReasons)[number] | undefined
  /** Whether the server responds as it should. A healthy follower is alive, although a pool for writers does not use it. */
  readonly alive: YesNoUnknown
  readonly defect?: Defect | undefined
  readonly contrast?: HealthCheckContrast | undefined
  readonly role: (typeof roles)[number]
  /** The replication of a follower, according to Patroni. */
  readonly replication?: Replication | undefined
  /** How long it has had its state. */
  readonly seconds?: number | undefined

  /** True for a backup server. A sorry server is one. */
  readonly isBackup?: true | undefined
  /** True if the balancer keeps sending clients there after its death, or while it hangs. */
  readonly isUnchecked?: true | undefined
  /** True if the configuration lacks the server. */
  readonly isStray?: true | undefined
  readonly weight?: number | undefined
  readonly configuredWeight?: number | undefined
  /** The established connections, and the maximum that the server may have. */
  readonly connections?: number | undefined
  readonly limit?: number | undefined
  /** The connection entries of IPVS, also those that have ended. */
  readonly entries?: number | undefined
  /** All connections since it was added. */
  readonly total?: number | undefined
  /** What its clients have got, according to each source. */
  readonly traffic?: readonly Traffic[] | undefined
}

/** The roles that a pool may demand of its servers. */
export const poolNeeds = ['any', 'leader', 'follower'] as const

/** A virtual server of IPVS, a backend of HAProxy, or an upstream of nginx. */
export interface Pool {
  /** Empty for IPVS. */
  readonly name: string
  /** The services that lead there, as formatService() writes them. */
  readonly services: readonly string[]
  readonly servers: readonly Server[]
  /** The role that its health check asks for. `leader`: exactly one server must have it. */
  readonly needs: (typeof poolNeeds)[number]
  /** True if all backups get clients at once. Otherwise only the first one does. */
  readonly usesAllBackups?: true | undefined
  /** True if the pool may have more servers than its file shows. */
  readonly isPartial?: true | undefined
  /** The pools that get its clients if it fails, or whose clients it gets if they fail. */
  readonly detours?: readonly string[] | undefined
  /** The longest time that its health checks need to notice a silent host. Absent if that is unknown, and for IPVS. */
  readonly noticeSeconds?: number | undefined
  /** The requests that wait for a free server. */
  readonly queued?: number | undefined
  /**
   * Whether the pool has had a usable server, and a client, according to the counters or the log of the balancer.
   * Absent if they do not show that.
   */
  readonly hadServer?: boolean | undefined
  readonly hadClient?: boolean | undefined
  /** The scheduler and the forwarding method: `wlc DR`. */
  readonly settings?: string | undefined
  /** True if the configuration has the pool, but the balancer does not. */
  readonly isMissing?: true | undefined
  /** The counters of IPVS. */
  readonly forwarded?: IpvsTrafficCounters | undefined
  readonly traffic?: readonly Traffic[] | undefined
}

export const maxDetours: number = 10

/** A path of a website, and the pool that serves it. */
export interface WebsiteRoute {
  /** The beginning of its paths. Absent for all other requests, and if another condition chooses the route. */
  readonly path?: string | undefined
  /** Absent if the proxy answers itself, for example with a redirect or a file. */
  readonly pool?: string | undefined
}

/** The protocols of a website. `tls`: the proxy passes on the connection, so only its certificate is known to be there. */
export const webProtocols = ['http', 'https', 'tls'] as const

/** The reasons why a test request would only leave an error in a log. */
export const obstacles = ['client certificate', 'PROXY protocol', 'HTTP/2', 'no answer', 'unknown'] as const

/** How a client reaches a website through one service. */
export interface WebsiteAccess {
  readonly service: string
  readonly protocol: (typeof webProtocols)[number]
  readonly usesProxyHeader?: true | undefined
  readonly obstacle?: (typeof obstacles)[number] | undefined
  /** A path for each of its pools, and `/` if the proxy has an answer for that. */
  readonly pages: readonly WebsitePage[]
}

/** A path of a website that is worth a test request, and the pool that serves it. */
export interface WebsitePage {
  readonly path: string
  /** The pool, only if each request for this path goes there. */
  readonly pool?: string | undefined
}

/** The maximum number of pages that an agent reports for one website. */
export const maxPages: number = 10

/** The host names that a proxy serves alike, and the pools to which their paths lead. */
export interface Website {
  /** Empty if clients may ask for any name. */
  readonly names: readonly string[]
  readonly services: readonly string[]
  readonly routes: readonly WebsiteRoute[]
  /** True if the website also gets the requests for unknown names. */
  readonly isDefault?: true | undefined
  /** How clients reach it through each service. Absent for IPVS, and for other protocols. */
  readonly access?: readonly WebsiteAccess[] | undefined
  /** Its traffic, only if a source distinguishes it from other websites. Otherwise its pools show it. */
  readonly traffic?: readonly Traffic[] | undefined
}

/** True if a name matches `pattern`: the name of a website, which may begin or end with `*`. */
export function matchesName(pattern: string, name: string): boolean {
  if (pattern.startsWith('*')) return name.endsWith(pattern.slice(1))
  return pattern.endsWith('*') ? name.startsWith(pattern.slice(0, -1)) : pattern === name
}

/** The websites and pools of one balancer. */
export interface Tree {
  readonly websites: readonly Website[]
  readonly pools: readonly Pool[]
  /** All requests, also those whose website or pool is unknown. Absent if the pools have them all. */
  readonly traffic?: readonly Traffic[] | undefined
}

/** One word for the observations of a server. */
export const serverStates = ['up', 'down', 'maintenance', 'draining', 'standby', 'unknown'] as const

/** Joins the observations about a server into one state, such as `down`. */
export function summarizeServer({ inUse, whyUnused, alive }: Server): (typeof serverStates)[number] {
  if (whyUnused === 'maintenance' || whyUnused === 'draining') return whyUnused
  if (alive === 'no') return 'down'
  if (whyUnused === 'other role' && alive === 'yes') return 'standby'
  return inUse === 'unknown' || alive === 'unknown' ? 'unknown' : 'up'
}

/** True if the operator has switched the server off, or is draining it. */
export function isPaused({ whyUnused }: Server): boolean {
  return whyUnused === 'maintenance' || whyUnused === 'draining'
}

function isEligible({ inUse, whyUnused }: Server): boolean {
  return inUse === 'yes' || whyUnused === 'backup'
}

/** True if the server is proven to serve clients, now or as a backup. */
export function isUsable(server: Server): boolean {
  return isEligible(server) && server.alive === 'yes'
}

/**
 * Lists the servers that get new clients, or may. A backup only does if no other one is left.
 * `isGone` marks servers as dead, but one without a health check keeps its clients.
 */
export function listChosen(
  { servers, usesAllBackups }: Pick<Pool, 'servers' | 'usesAllBackups'>,
  isGone: (server: Server) => boolean = () => false,
): Server[] {
  const able: Server[] = servers.filter(
    server => (isEligible(server) || server.inUse === 'unknown') && (server.isUnchecked || !isGone(server)),
  )
  const usual: Server[] = able.filter(({ isBackup }) => !isBackup)
  return usual.length > 0 ? usual : usesAllBackups ? able : able.slice(0, 1)
}

/** Lists those of the chosen servers that respond, or may. */
export function listServing(pool: Pool, isGone: (server: Server) => boolean = () => false): Server[] {
  return listChosen(pool, isGone).filter(server => server.alive !== 'no' && !isGone(server))
}

/** Whether the pool has a server for its clients. What is unknown never counts as serving. `isGone` marks servers as dead. */
export function hasServer(pool: Pool, isGone: (server: Server) => boolean = () => false): YesNoUnknown {
  const serving: Server[] = listServing(pool, isGone)
  if (serving.length === 0) return pool.isPartial ? 'unknown' : 'no'
  // A backup takes the place of unknown servers, unless these may be dead without anybody noticing.
  const isBackupReached: boolean = listChosen(pool, isGone).every(
    server => !server.isUnchecked || (server.alive === 'yes' && !isGone(server)),
  )
  const candidates: readonly Server[] = isBackupReached ? pool.servers : serving
  return candidates.some(candidate => isUsable(candidate) && !isGone(candidate)) ? 'yes' : 'unknown'
}

/** Whether a pool that stands in for this one may serve. */
export function hasDetour(
  { detours = [] }: Pool,
  { pools }: Tree,
  isGone?: (server: Server) => boolean,
): boolean {
  return (
    detours.length > 0 && pools.some(pool => detours.includes(pool.name) && hasServer(pool, isGone) !== 'no')
  )
}

/** Sets `inUse: 'no'` on the backups that get no clients yet. It needs the final states of all servers, so it runs last. */
export function markBackups<Own extends Pool>(pool: Own): Own {
  const chosen = new Set<Server>(listChosen(pool))
  const servers = pool.servers.map(server =>
    server.isBackup && server.inUse === 'yes' && !chosen.has(server)
      ? { ...server, inUse: 'no' as const, whyUnused: 'backup' as const }
      : server,
  )
  return { ...pool, servers }
}

/** The leaders that get clients, or wait for them as a backup. */
export function listLeaders(pool: Pool): Server[] {
  return pool.needs === 'leader'
    ? pool.servers.filter(server => isUsable(server) && server.role === 'leader')
    : []
}

/**
 * Names the websites that lead to these pools: `shop.example.com`, or `shop.example.com/api` if only that path does.
 * Websites without a name are skipped.
 */
export function nameWebsites(websites: readonly Website[], pools: ReadonlySet<string>): string[] {
  const names = websites.flatMap(({ names: [name], routes }) => {
    const own: WebsiteRoute[] = routes.filter(({ pool }) => pool !== undefined && pools.has(pool))
    if (name === undefined || own.length === 0) return []
    const isWhole: boolean = own.length === routes.length || own.some(({ path }) => path === undefined)
    return isWhole ? name : own.map(({ path }) => name + path)
  })
  return uniq(names)
}

/** Returns the names of the pools to which these websites lead, each one once. */
export function listPoolNames(websites: readonly Pick<Website, 'routes'>[]): string[] {
  return uniq(websites.flatMap(({ routes }) => routes.flatMap(({ pool }) => pool ?? [])))
}

/** The host and the port in the address of a server. A socket has neither. Port 0 stands for that of the client. */
export function splitAddress(address: string): { readonly host?: string; readonly port?: number } {
  if (address.startsWith('/')) return {}
  const [, host = address, port] = /^\[?([^[\]]*?)\]?:(\d{1,5})$/.exec(address) ?? []
  return { host, port: port === undefined ? undefined : Number(port) }
}
