/** Drafts the content of a new site file for `lvs-checks init`, from the descriptions of the directors and from test requests. */

import type { PortWithoutDefaultSite } from '@lvs/balancers/proxy'
import { addressesOf, formatEndpoint } from '@lvs/host/addresses'
import { listRealServers, listVips, listVirtualServices } from '@lvs/objects/plan'
import { emptySite, parseSiteKey, type Site } from '@lvs/objects/site'
import { withinSeconds } from '@lvs/plugin'
import { runInTurns } from '#agent/concurrency.ts'
import type { Context } from '#agent/run-check.ts'
import type { ConfiguredDirector } from '#load/file/directors.ts'
import { type LocalPort, listLocalPorts } from '#load/plan/listeners.ts'
import type { FoundService, SiteEntry } from './entry.ts'
import { listOffers } from './offers.ts'
import { findOwnAddresses } from './own-addresses.ts'
import { askForTrees, listBackendPorts, listPassedOn, selectUnusedPools, type UnusedPools } from './pools.ts'
import { findHostNames, nameRealServers } from './real-servers.ts'
import { findServices } from './services.ts'
import { findUnreachable } from './unreachable.ts'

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
