/** Drafts the content of a new site file for `lvs-checks init`, from the descriptions of the directors and from test requests. */

import { hasServer, type Pool, splitAddress, type Tree } from '@lvs/balancers/pools'
import { type PortWithoutDefaultSite, showsUse } from '@lvs/balancers/proxy'
import {
  addressesOf,
  familyOf,
  formatEndpoint,
  isLoopbackAddress,
  networkOf,
  shortenKey,
} from '@lvs/host/addresses'
import { keysOf } from '@lvs/host/data'
import { usualPrefix } from '@lvs/host/keepalived-conf'
import type { Probes } from '@lvs/host/probes'
import { type ConfiguredService, listRealServers, listVips, listVirtualServices } from '@lvs/objects/plan'
import { emptySite, findSshPort, parseSiteKey, type Site } from '@lvs/objects/site'
import { type Deadline, withinSeconds } from '@lvs/plugin'
import { runInTurns } from '#agent/concurrency.ts'
import type { Context } from '#agent/run-check.ts'
import { listJumps } from '#collect/jump-host.ts'
import { callAgent } from '#collect/transport.ts'
import type { ConfiguredDirector } from '#load/file/directors.ts'
import { agentCommands, agentWords } from '#load/options/agent-commands.ts'
import { type LocalPort, listLocalPorts } from '#load/plan/listeners.ts'
import { readAnswer } from '#wire/read-answer.ts'
import type { FoundService, SiteEntry } from './entry.ts'
import { listOffers } from './offers.ts'
import { findOwnAddresses } from './own-addresses.ts'
import { findHostNames, nameRealServers } from './real-servers.ts'
import { findServices } from './services.ts'

type FoundVip = SiteEntry<Site['vips'][string]>

/** The content of a new site file. */
export interface SiteDraft {
  readonly settings: Readonly<Record<string, unknown>>
  readonly directors: readonly {
    readonly name: string
    readonly address?: string
    readonly keepalived?: false
  }[]
  readonly vips: readonly FoundVip[]
  readonly realServers: readonly SiteEntry<readonly string[]>[]
  /** The names of the real servers that only the directors reach. */
  readonly unreachable: readonly string[]
  /** The names of other real servers that have no agent yet. */
  readonly withoutAgent?: readonly string[]
  readonly services: readonly FoundService[]
  readonly unusedPools: UnusedPools
  /** Comment lines with the declarations that the cluster may need. */
  readonly offers?: readonly string[]
  /** True if some section was cut at `maxEntries`. */
  readonly isCut: boolean
}

/** The maximum number of entries in a section. A site file must not be larger than its parser allows. */
export const maxEntries: number = 2_000
/** The maximum number of services in one call of an agent. */
const maxAsked: number = 100

/**
 * Examines what the directors have described, and returns the content of the site file.
 * Its services are the virtual servers of IPVS (`balanced`), and the ports at which a director itself serves a VIP (`local`).
 * It first queries the pools of HAProxy and nginx, then connects to each service, and then tests the VIPs and real servers.
 * A service has `answersAt`, its VIP, if it has responded. A silent VIP or server only counts as normal if services respond.
 * @param site has the transport that the monitoring will use
 * @param reached has the one by which the directors have responded
 */
export async function draftSite(
  directors: readonly ConfiguredDirector[],
  site: Site,
  reached: Site,
  context: Context,
): Promise<SiteDraft> {
  const { probes, deadline } = context
  const balanced = listVirtualServices(directors)
  const vips: string[] = listVips(directors, balanced, site)
  const servers = listRealServers(directors, balanced, site, new Set())
  const ports = listLocalPorts(
    // The site file can name a program only on a VIP that VRRP moves.
    listVips(directors, [], site).slice(0, maxEntries),
    // On a VIP with virtual servers, a program only counts if it listens on that VIP, and not on all addresses.
    new Set(balanced.flatMap(({ service }) => (service.kind === 'address' ? service.address : []))),
    directors.flatMap(({ description }) => description?.listening ?? []),
  )
  const keyOf = ({ vip, port }: LocalPort): string => formatEndpoint(vip, port)
  const trees = await askForTrees(directors, ports.slice(0, maxAsked).map(keyOf), reached, context)
  const pools = trees.flatMap(tree => tree.pools)
  const passedOn: Set<string> = listPassedOn(trees)
  const unusedPools: UnusedPools = selectUnusedPools(pools)
  const backendPorts: Set<number> = listBackendPorts(pools, directors)
  // These flags choose the check of a port. `isBackEnd`: a backend listens on all addresses, and so on the VIP only by accident.
  const local = ports.map(port => ({
    ...port,
    way: findPortWithoutDefault(port, directors),
    isIdle: unusedPools.idleServices.includes(keyOf(port)),
    isPassedOn: passedOn.has(keyOf(port)),
    isBackEnd: !port.isBound && backendPorts.has(port.port),
  }))
  const limit = <Item>(all: readonly Item[]): Item[] => all.slice(0, maxEntries)
  const directorAddresses: string[] = addressesOf(directors)
  const serverAddresses: string[] = limit(servers).flatMap(({ addresses }) => addresses)
  const [services, hostNames, monitoring] = await Promise.all([
    findServices(limit(balanced), local.slice(0, Math.max(0, maxEntries - balanced.length)), context),
    findHostNames(serverAddresses, context),
    site.transport === 'nrpe' ? findOwnAddresses(directorAddresses, deadline) : [],
  ])
  const ownAddresses = new Map(directors.map(({ name, addresses }) => [name, addresses]))
  const realServers = nameRealServers(limit(servers), hostNames, ownAddresses)
  const answering = new Set(services.flatMap(({ key, answersAt }) => (answersAt === undefined ? [] : key)))
  const [examined, unreachable] = await Promise.all([
    examineVips(limit(vips), listWorkingVips(vips, services), context),
    findUnreachable(
      realServers.filter(({ key }) => !ownAddresses.has(key)),
      balanced.filter(({ key }) => answering.has(key)),
      site,
      probes,
      deadline,
    ),
  ])
  return {
    settings: listSettings(site, monitoring),
    directors: directors.map(({ name, address, description }) => ({
      name,
      ...(address !== name && { address }),
      // `no trace`: the host has no process, enabled unit or configuration of keepalived.
      ...(description?.withoutKeepalived === 'no trace' && { keepalived: false as const }),
    })),
    vips: examined,
    realServers,
    unreachable,
    services,
    unusedPools,
    offers: listOffers(directors, pools),
    isCut: Math.max(vips.length, servers.length, balanced.length + local.length) > maxEntries,
  }
}

/**
 * If the proxy has no default website at this port, returns a name and a path that reach one of its websites.
 * `isBound`: the proxy listens on the VIP itself. The kernel prefers such a socket to one on all addresses.
 */
function findPortWithoutDefault(
  { vip, port, isBound }: LocalPort,
  directors: readonly ConfiguredDirector[],
): PortWithoutDefaultSite | undefined {
  return directors
    .flatMap(({ description }) => description?.withoutDefault ?? [])
    .find(each => each.port === port && each.address === (isBound ? vip : undefined))
}

/**
 * Returns the top-level settings. The sections ssh and nrpe only get the values that differ from the defaults.
 * `monitoring` are the addresses of this host, for allowed_hosts of NRPE.
 */
function listSettings(site: Site, monitoring: readonly string[]): SiteDraft['settings'] {
  const { cluster, transport } = site
  const sections = (['ssh', 'nrpe'] as const).flatMap(name => {
    const usual: Readonly<Record<string, unknown>> = emptySite[name]
    const own = Object.entries(site[name]).filter(([key, value]) => `${value}` !== `${usual[key]}`)
    return own.length === 0 ? [] : [[name, Object.fromEntries(own)]]
  })
  return {
    cluster,
    mode: 'cluster',
    ...(transport === 'ssh' ? { transport } : { monitoring }),
    ...Object.fromEntries(sections),
  }
}

/**
 * Returns the VIPs whose services respond.
 * If there are any, it adds the VIPs without a service, such as the gateway of the real servers.
 */
function listWorkingVips(vips: readonly string[], services: readonly FoundService[]): ReadonlySet<string> {
  const answering = new Set(services.flatMap(({ answersAt }) => answersAt ?? []))
  if (answering.size === 0) return answering
  // A service without a `value` is only a comment in the site file.
  const withService = new Set(services.flatMap(({ key, value }) => (value && parseSiteKey(key)?.host) ?? []))
  return new Set(vips.filter(vip => answering.has(vip) || !withService.has(vip)))
}

/**
 * Finds the VIPs that ignore ping.
 * @param working the VIPs that are known to be up. Only these are tested: if another one does not respond, that is a fault
 */
function examineVips(
  vips: readonly string[],
  working: ReadonlySet<string>,
  context: Context,
): Promise<FoundVip[]> {
  return runInTurns(vips, async (key): Promise<FoundVip> => {
    if (!working.has(key) || !(await ignoresPing(key, context))) return { key, value: {} }
    return { key, value: { ping: false }, note: 'It did not answer ping. Remove ping if it should.' }
  })
}

/** True if the target does not answer ping, or if this host has no route there. */
async function ignoresPing(target: string, { probes, deadline }: Context): Promise<boolean> {
  const request = { target, packets: 3, interval: 0.2, seconds: 2, size: 56 }
  const reply = await probes.ping(request, withinSeconds(5, deadline))
  if (!reply.ok) return reply.kind === 'unreachable'
  // Without `sent`, ping was killed before its summary, so the loss is unknown.
  return reply.value.sent !== undefined && reply.value.received === 0
}

/** The timeout of `askForTrees`. */
const seconds: number = 15

/**
 * Queries the directors for the websites and pools of their proxies.
 * Call it before any connection to these services, which a proxy would count as a client.
 * @param keys each as `192.0.2.10:80`
 */
async function askForTrees(
  directors: readonly ConfiguredDirector[],
  keys: readonly string[],
  site: Site,
  { probes, deadline }: Context,
): Promise<Tree[]> {
  const call: string[] = ['check_lvs_realserver', '--local-service', keys.join(',')]
  const request = { command: agentCommands.services, words: (left: number) => agentWords([call], left) }
  const options = { site: undefined, 'check-nrpe': undefined }
  const reaching = { site, options, probes, deadline: withinSeconds(seconds, deadline) }
  const answers = await Promise.all(
    (keys.length === 0 ? [] : directors).map(({ name, address }) =>
      callAgent({ name, address }, request, readAnswer, reaching),
    ),
  )
  // Use no tree unless all directors respond: a silent one may be the one with the clients.
  return answers.every(({ ok }) => ok)
    ? answers.flatMap(answer => (answer.ok && answer.value.view?.programs) || [])
    : []
}

/**
 * Returns the services whose requests a proxy does not read, but passes on to working backends: `192.0.2.10:443`.
 * `hasServer` is `yes` if a pool certainly has a usable server. The protocol `tls` means that the proxy does not decrypt.
 */
export function listPassedOn(trees: readonly Tree[]): Set<string> {
  const pools: Pool[] = trees.flatMap(tree => tree.pools)
  const broken: string[] = pools.flatMap(pool => (hasServer(pool) === 'yes' ? [] : pool.services))
  const readByProxy: string[] = trees
    .flatMap(({ websites }) => websites.flatMap(({ access = [] }) => access))
    .flatMap(({ service, protocol }) => (protocol === 'tls' ? [] : service))
  const all = new Set(pools.flatMap(({ services }) => services))
  return new Set([...all.difference(new Set([...broken, ...readByProxy]))].map(shortenKey))
}

/** Returns the ports of the directors to which a proxy sends its clients, except for ports with backends of their own. */
export function listBackendPorts(
  pools: readonly Pool[],
  directors: readonly Pick<ConfiguredDirector, 'name' | 'addresses' | 'description'>[],
): Set<number> {
  const own = new Set(
    directors.flatMap(({ name, addresses, description }) => [
      name,
      description?.hostName,
      ...addresses,
      ...(description?.addresses ?? []),
    ]),
  )
  const isDirector = (host: string): boolean =>
    own.has(host) || host === 'localhost' || isLoopbackAddress(host)
  const ports: number[] = pools
    .flatMap(({ servers }) => servers.map(({ address }) => splitAddress(address)))
    .flatMap(({ host = '', port }) => (port !== undefined && isDirector(host) ? port : []))
  const proxied = pools.flatMap(({ services }) => services.map(key => Number(key.split(':').at(-1))))
  return new Set(ports).difference(new Set(proxied))
}

/** How many real servers are tested in each network. */
const samples: number = 4
const connectSeconds: number = 3

/**
 * Returns the names of the real servers in networks that only the directors reach. It assumes networks of /24 or /64.
 * If any tested server responds, its network is reachable: a single one may be down.
 * @param servers each with its name as `key`, and its addresses as `value`
 * @param serving the virtual servers that have responded through their VIP. Only their servers are tested: others may be down
 */
export async function findUnreachable(
  servers: readonly SiteEntry<readonly string[]>[],
  serving: readonly ConfiguredService[],
  site: Site,
  probes: Probes,
  deadline: Deadline,
): Promise<string[]> {
  const isSsh: boolean = site.transport === 'ssh'
  // The jump host may reach their agents.
  if (isSsh && listJumps(site).length > 0) return []
  const port: number = isSsh ? (findSshPort(site) ?? 22) : site.nrpe.port
  const ofServing = new Set(serving.flatMap(({ block }) => addressesOf(block.realServers)))
  const isSilent = async ({ value: [host = ''] = [] }: SiteEntry<readonly string[]>): Promise<boolean> => {
    const request = { target: host, packets: 1, interval: 1, seconds: 1, size: 56 }
    const reply = await probes.ping(request, withinSeconds(connectSeconds, deadline))
    // Ping comes first, because sshd and NRPE log a connection without a request.
    if (reply.ok && reply.value.received > 0) return false
    const opened = await probes.tcp({ target: { host, port } }, withinSeconds(connectSeconds, deadline))
    if (opened.ok) return false
    if (opened.kind !== 'refused') return opened.kind === 'timeout' || opened.kind === 'unreachable'
    // A firewall on the path may have refused the connection instead of the server. Then another host has answered the ping.
    return reply.ok && reply.value.notices.some(({ from }) => from !== host)
  }
  const networks = Map.groupBy(servers, ({ value: [address = ''] = [] }) =>
    networkOf(address, usualPrefix[familyOf(address)]),
  )
  const found = await runInTurns([...networks.values()], async same => {
    const tested = same.filter(({ value = [] }) => value.some(each => ofServing.has(each))).slice(0, samples)
    const silent: boolean[] = await Promise.all(tested.map(isSilent))
    return tested.length === 0 || silent.includes(false) ? [] : keysOf(same)
  })
  return found.flat()
}

/** The pools of a proxy that have neither a server nor a client. */
interface UnusedPools {
  readonly certain: readonly string[]
  /** The pools whose servers are dead, and for which no counter shows whether they have had clients. */
  readonly doubtful: readonly string[]
  /** The services that only lead to pools in `certain`: `192.0.2.10:5002`. */
  readonly idleServices: readonly string[]
}

/**
 * Finds the pools that nobody uses: on each director, they have no usable server (`hasServer`), and no sign that they have ever
 * had a server or a client (`showsUse`). With a dead server, that is only certain if a counter shows no client (`hadClient`).
 * @param pools those of all directors
 */
export function selectUnusedPools(pools: readonly Pool[]): UnusedPools {
  const served = new Set(pools.flatMap(pool => (hasServer(pool) === 'no' ? [] : pool.services)))
  const hasDead = ({ servers }: Pool): boolean => servers.some(({ alive }) => alive === 'no')
  // If all servers behind a port are dead, that is a fault, and must not become the normal state.
  const mayBeUnused = (pool: Pool): boolean =>
    hasServer(pool) === 'no' &&
    !showsUse(pool) &&
    (!hasDead(pool) || pool.services.every(key => served.has(key)))
  const candidates = [...Map.groupBy(pools, ({ name }) => name)].filter(([, same]) => same.every(mayBeUnused))
  const certain: string[] = candidates.flatMap(([name, same]) =>
    same.every(pool => pool.hadClient === false || !hasDead(pool)) ? name : [],
  )
  const needed = new Set(pools.flatMap(({ name, services }) => (certain.includes(name) ? [] : services)))
  // Only a port whose pool asks for followers, such as the replicas of a database, can be idle.
  // Any other port may serve a redirect or a file beside its pools.
  const ofFollowers = new Set(pools.flatMap(({ needs, services }) => (needs === 'follower' ? services : [])))
  return {
    certain,
    doubtful: candidates.flatMap(([name]) => (certain.includes(name) ? [] : name)),
    idleServices: [...ofFollowers.difference(needed)].map(shortenKey),
  }
}
