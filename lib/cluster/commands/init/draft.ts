import { addressesOf, formatEndpoint } from '@lvs/checks/core'
import { withinSeconds } from '@lvs/plugin'
import type { Context } from '#agent/run-check.ts'
import type { WithoutDefault } from '#balancers/proxy/defaults.ts'
import { runInTurns } from '#probe/concurrency.ts'
import { type Director, listVirtualServices } from '#site/file/directors.ts'
import { parseSiteKey } from '#site/file/service-key.ts'
import { emptySite, type Site } from '#site/file/site.ts'
import { listRealServers, listVips } from '#site/plan/hosts.ts'
import { type LocalPort, listLocalPorts } from '#site/plan/listeners.ts'
import { findOwnAddresses } from './directors.ts'
import type { FoundService, SiteEntry } from './entry.ts'
import { askForTrees, listBackEndPorts, listPassedOn } from './pools.ts'
import { findHostNames, nameRealServers } from './real-servers.ts'
import { findServices } from './services.ts'
import { findUnreachable } from './unreachable.ts'
import { selectUnusedPools, type UnusedPools } from './unused-pools.ts'

type FoundVip = SiteEntry<Site['vips'][string]>

/** The content of a new site file. */
export interface Draft {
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
  /** Some section is incomplete. */
  readonly isCut: boolean
}

/** A site file must not be larger than its reader allows. */
export const maxEntries: number = 2_000
/** The services in one call of an agent. */
const maxAsked: number = 100

/**
 * Examines what the directors have described.
 * @param site has the transport that the monitoring will use
 * @param reached has the one by which the directors have answered
 */
export async function draftSite(
  directors: readonly Director[],
  site: Site,
  reached: Site,
  context: Context,
): Promise<Draft> {
  const { probes, deadline } = context
  const balanced = listVirtualServices(directors)
  const vips: string[] = listVips(directors, balanced, site)
  const servers = listRealServers(directors, balanced, site, new Set())
  const ports = listLocalPorts(
    // The site file can name a program only on a VIP that VRRP moves.
    listVips(directors, [], site).slice(0, maxEntries),
    new Set(balanced.flatMap(({ service }) => (service.kind === 'address' ? service.address : []))),
    directors.flatMap(({ description }) => description?.listening ?? []),
  )
  const keyOf = ({ vip, port }: LocalPort): string => formatEndpoint(vip, port)
  const trees = await askForTrees(directors, ports.slice(0, maxAsked).map(keyOf), reached, context)
  const pools = trees.flatMap(each => each.pools)
  const passedOn: Set<string> = listPassedOn(trees)
  const unusedPools: UnusedPools = selectUnusedPools(pools)
  const backEndPorts: Set<number> = listBackEndPorts(pools, directors)
  const local = ports.map(each => ({
    ...each,
    way: findWay(each, directors),
    isIdle: unusedPools.idleServices.includes(keyOf(each)),
    isPassedOn: passedOn.has(keyOf(each)),
    isBackEnd: !each.isBound && backEndPorts.has(each.port),
  }))
  const first = <Item>(all: readonly Item[]): Item[] => all.slice(0, maxEntries)
  const agents: string[] = addressesOf(directors)
  const serverAddresses: string[] = first(servers).flatMap(({ addresses }) => addresses)
  const [services, hostNames, monitoring] = await Promise.all([
    findServices(first(balanced), local.slice(0, Math.max(0, maxEntries - balanced.length)), context),
    findHostNames(serverAddresses, context),
    site.transport === 'nrpe' ? findOwnAddresses(agents, deadline) : [],
  ])
  const ownAddresses = new Map(directors.map(({ name, addresses }) => [name, addresses]))
  const realServers = nameRealServers(first(servers), hostNames, ownAddresses)
  const answering = new Set(services.flatMap(({ key, answersAt }) => (answersAt === undefined ? [] : key)))
  const [examined, unreachable] = await Promise.all([
    examineVips(first(vips), listWorking(vips, services), context),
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
      ...(description?.withoutKeepalived === 'no trace' && { keepalived: false as const }),
    })),
    vips: examined,
    realServers,
    unreachable,
    services,
    unusedPools,
    isCut: Math.max(vips.length, servers.length, balanced.length + local.length) > maxEntries,
  }
}

/** The kernel prefers a socket on the VIP to one on each address. */
function findWay(
  { vip, port, isBound }: LocalPort,
  directors: readonly Director[],
): WithoutDefault | undefined {
  return directors
    .flatMap(({ description }) => description?.withoutDefault ?? [])
    .find(each => each.port === port && each.address === (isBound ? vip : undefined))
}

function listSettings(site: Site, monitoring: readonly string[]): Draft['settings'] {
  const { cluster, transport } = site
  const sections = (['ssh', 'nrpe'] as const).flatMap(name => {
    const usual: Readonly<Record<string, unknown>> = emptySite[name]
    const own = Object.entries(site[name]).filter(([key, value]) => `${value}` !== `${usual[key]}`)
    return own.length === 0 ? [] : [[name, Object.fromEntries(own)]]
  })
  return {
    cluster,
    alarms: 'cluster',
    ...(transport === 'ssh' ? { transport } : { monitoring }),
    ...Object.fromEntries(sections),
  }
}

/** The VIPs that serve. If some do, also those without any service, such as the gateway of the real servers. */
function listWorking(vips: readonly string[], services: readonly FoundService[]): ReadonlySet<string> {
  const answering = new Set(services.flatMap(({ answersAt }) => answersAt ?? []))
  if (answering.size === 0) return answering
  const busy = new Set(services.flatMap(({ key, value }) => (value && parseSiteKey(key)?.host) ?? []))
  return new Set(vips.filter(vip => answering.has(vip) || !busy.has(vip)))
}

/**
 * Finds the VIPs that ignore ping.
 * @param working the VIPs that a director holds, or that serve. If another one is silent, that is a fault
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

/** Also true if this host has no route there. */
async function ignoresPing(target: string, { probes, deadline }: Context): Promise<boolean> {
  const request = { target, packets: 3, interval: 0.2, seconds: 2, size: 56 }
  const reply = await probes.ping(request, withinSeconds(5, deadline))
  if (!reply.ok) return reply.kind === 'unreachable'
  return reply.value.sent !== undefined && reply.value.received === 0
}
