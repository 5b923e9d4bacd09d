/** Finds the hosts of a cluster for `setup --classic`, and gives them the names that the monitoring system has for them. */

import { addressesOf, parseAddress } from '@lvs/host/addresses'
import { orderBy } from '@lvs/host/data'
import { listRealServers, listVips, listVirtualServices, nameDirectors } from '@lvs/objects/plan'
import { emptySite, type Site, type SiteDirector, UserError } from '@lvs/objects/site'
import { uniq } from 'es-toolkit/array'
import type { Context } from '#agent/run-check.ts'
import { listOrigins } from '#collect/origins.ts'
import { Survey } from '#collect/survey.ts'
import { type DirectorSource, undescribed } from '#load/file/directors.ts'
import { defaultClusterOptions } from '#load/options/options.ts'
import { describeOrigins } from '#report/sentences/gaps.ts'
import { identifyDirectors } from '../../init/directors.ts'
import { findOwnAddresses } from '../../init/own-addresses.ts'
import { findHostNames, nameRealServers } from '../../init/real-servers.ts'
import { findDirector, type NamedDirector } from '../directors.ts'
import { listServers, type SetupServer } from '../real-servers.ts'
import type { RecordedAgent } from '../record.ts'
import type { SetupSession } from '../session.ts'
import type { SiteFile } from '../site.ts'
import { addTarget } from '../ssh-settings.ts'
import type { DefinedHost, DefinedObjects } from './defined-objects.ts'

/** A director or real server that gets the checks. */
export interface ClassicHost
  extends Pick<SetupServer, 'title' | 'machine'>,
    Pick<RecordedAgent, 'name' | 'addresses' | 'isDirector'> {}

export interface Discovery {
  /** The site file, with the names and the existing hosts that it lacks. */
  readonly site: Site
  readonly sources: readonly DirectorSource[]
  readonly hosts: readonly ClassicHost[]
  /** Why a director has not sent its configuration, by its name. */
  readonly failures: ReadonlyMap<string, UserError>
  readonly notes: readonly string[]
}

export interface DiscoveryInput {
  readonly file: SiteFile
  readonly directors: readonly NamedDirector[]
  /** The directors that cannot be asked, with the reasons. */
  readonly refused: ReadonlyMap<NamedDirector, UserError>
  readonly defined: DefinedObjects
  readonly recorded: readonly RecordedAgent[]
}

/** How long the setup waits for a configuration. A busy director may need longer than a check would wait. */
const maxWaitMs: number = 60_000

/** Returns the entry of the record for the host with one of these addresses. */
export function findRecorded<Host extends Pick<RecordedAgent, 'addresses'>>(
  hosts: readonly Host[],
  addresses: readonly string[],
): Host | undefined {
  return hosts.find(host => host.addresses.some(address => addresses.includes(address)))
}

/**
 * Asks the directors for their configuration, and completes the site with the hosts that it shows. It queries the directors,
 * names them, names the real servers and VIPs, and finally lists the hosts that the user has defined as `existing-hosts`.
 * In `defined` are the objects of the monitoring system, where `isOurs` marks the generated ones of this cluster.
 * In `recorded` are the hosts of earlier runs. Throws `UserError` if no director sends its configuration.
 */
export function discoverCluster(session: SetupSession, input: DiscoveryInput): Promise<Discovery> {
  const { file, directors, refused, defined, recorded } = input
  const writtenSite: Site = file.site ?? { ...emptySite, cluster: file.cluster }
  // `siteDirectors`, `logins` and the sources below have the same order.
  const siteDirectors: readonly SiteDirector[] =
    writtenSite.directors ?? directors.map(({ login }) => ({ name: login.host }))
  const logins: NamedDirector[] = siteDirectors.flatMap(
    each => findDirector(directors, each.name, each.address) ?? [],
  )
  const findMachine = (address: string) => {
    const director = logins[siteDirectors.findIndex(each => (each.address ?? each.name) === address)]
    return director === undefined || refused.has(director) ? undefined : director.machine
  }
  return session.ask(findMachine, async context => {
    const site: Site = { ...writtenSite, directors: [...siteDirectors], transport: 'ssh' }
    const survey = new Survey({ ...context, site, options: defaultClusterOptions() }, 'at once')
    // `config` is a local copy of keepalived.conf, which must not stand in for an answer.
    await survey.start(siteDirectors.map(({ config: _, ...each }) => undescribed(each)))
    const found = await survey.finish(maxWaitMs)
    // A source has a `description` if its director has sent its configuration, and otherwise the reason in `silence`.
    const errors = found.sources.map(({ silence }, at) => {
      const director = logins[at] as NamedDirector
      const problem = `${director.machine.name} does not report its configuration: ${silence?.text}`
      return refused.get(director) ?? (silence && new UserError(problem, silence.hint))
    })
    const answering: DirectorSource | undefined = found.sources.find(({ description }) => description)
    if (answering?.description === undefined) throw errors[0]
    const definedHosts: DefinedHost[] = sortByUse(defined)
    const identified = await identifyDirectors(found, context)
    const sources = await Promise.all(
      found.sources.map(async (source, at): Promise<DirectorSource> => {
        const { login, aliases } = logins[at] as NamedDirector
        const { name = login.host, address = name, addresses = [] } = identified[at] ?? {}
        // This entry counts if no site file lists the directors. `no trace`: the host has no process, unit or file of keepalived.
        const newEntry: SiteDirector = {
          name: findHost(definedHosts, [name, ...aliases, ...addresses])?.name ?? name,
          address: (await addTarget({ address }, login, session.readSshConfig)).address,
          ...(source.description?.withoutKeepalived === 'no trace' && { keepalived: false }),
        }
        const withEntry = { ...source, given: writtenSite.directors === undefined ? newEntry : source.given }
        if (source.description !== undefined) return withEntry
        return borrowModel(withEntry, answering, findRecorded(recorded, aliases))
      }),
    )
    const namedDirectors = nameDirectors(sources)
    const { servers, ...names } = await nameHosts(
      session,
      writtenSite,
      namedDirectors,
      definedHosts,
      directors,
      context,
    )
    const hosts: ClassicHost[] = [
      ...namedDirectors.map(({ name, addresses }, at) => {
        const { machine, aliases } = logins[at] as NamedDirector
        const all: string[] = uniq([...aliases, ...addresses])
        return { name, title: machine.name, machine, addresses: all, isDirector: true }
      }),
      ...servers,
    ]
    const used = new Set(
      [...namedDirectors, ...servers, ...Object.values(names.vips)].map(({ name }) => name),
    )
    const userHosts: DefinedHost[] = definedHosts.filter(
      ({ name, isOurs }) => !isOurs && (used.has(name) || Object.hasOwn(names['real-servers'], name)),
    )
    const targets = [
      ...addressesOf(namedDirectors),
      ...[...servers, ...userHosts].flatMap(each => each.addresses[0] ?? []),
    ]
    return {
      site: {
        ...writtenSite,
        ...names,
        directors: sources.map(source => source.given),
        'existing-hosts': uniq([...writtenSite['existing-hosts'], ...userHosts.map(({ name }) => name)]),
        // These addresses go into allowed_hosts of NRPE: each one from which this host reaches a target.
        monitoring: uniq([...writtenSite.monitoring, ...(await findOwnAddresses(targets, context.deadline))]),
      },
      sources,
      hosts,
      failures: new Map(namedDirectors.flatMap(({ name }, at) => (errors[at] ? [[name, errors[at]]] : []))),
      // The notes name unknown peers, or say that only one director is known. `failures` reports a silent director.
      notes: errors.some(Boolean) ? [] : describeOrigins(listOrigins(namedDirectors)),
    }
  })
}

/**
 * Gives a director that does not answer the configuration (`model`) of another one, so that it keeps its services.
 * Its own IP addresses come from the record of the earlier run.
 */
function borrowModel(
  { given }: DirectorSource,
  { model, description }: DirectorSource,
  recorded: RecordedAgent | undefined,
): DirectorSource {
  const addresses: string[] = recorded?.addresses.filter(each => parseAddress(each)) ?? []
  return { given, model, description: description && { ...description, addresses } }
}

/** Puts the hosts first that are generated or have our services, because a host must keep its name. */
function sortByUse({ hosts, services }: DefinedObjects): DefinedHost[] {
  const used = new Set(services.flatMap(({ host, isOurs }) => (isOurs ? host : [])))
  return hosts.toSorted(orderBy(({ name, isOurs }) => !isOurs && !used.has(name)))
}

/** Returns the first host of the monitoring system that has one of these names or addresses. */
function findHost(known: readonly DefinedHost[], words: readonly string[]): DefinedHost | undefined {
  const wanted = new Set(words.map(word => word.toLowerCase()))
  return known.find(({ name, addresses }) =>
    [name, ...addresses].some(each => wanted.has(parseAddress(each)?.text ?? each.toLowerCase())),
  )
}

/**
 * Names the real servers and VIPs that the site file does not name: as the monitoring system does, or else a server as DNS does.
 * Returns both sections for the site file, and the `servers` that get the checks: all that are not listed as unreachable.
 */
async function nameHosts(
  session: SetupSession,
  site: Site,
  directors: ReturnType<typeof nameDirectors>,
  known: readonly DefinedHost[],
  logins: readonly NamedDirector[],
  context: Context,
): Promise<Pick<Site, 'real-servers' | 'vips'> & { readonly servers: ClassicHost[] }> {
  const balanced = listVirtualServices(directors)
  const earlier = new Set(known.flatMap(({ name, isOurs }) => (isOurs ? name : [])))
  const listWithoutDirectors = (of: Site) =>
    listRealServers(directors, balanced, of, earlier).filter(({ isDirector }) => !isDirector)
  const all = listWithoutDirectors(site)
  const hostNames = await findHostNames(
    all.flatMap(({ addresses }) => addresses),
    context,
  )
  const byDns = nameRealServers(all, hostNames, new Map(directors.map(each => [each.name, each.addresses])))
  const addressesByName = new Map(Object.entries(site['real-servers']))
  for (const { name: defaultName, addresses } of all.filter(({ name }) => !addressesByName.has(name))) {
    const ofDns: string = byDns.find(({ value }) => value?.includes(addresses[0] ?? ''))?.key ?? defaultName
    const words: string[] = [ofDns, ...addresses, ...addresses.flatMap(each => hostNames.get(each) ?? [])]
    const name: string = findHost(known, words)?.name ?? ofDns
    addressesByName.set(name, [...(addressesByName.get(name) ?? []), ...addresses])
  }
  const vips = { ...site.vips }
  for (const address of listVips(directors, balanced, site)) {
    const key: string = Object.keys(vips).find(each => parseAddress(each)?.text === address) ?? address
    const host: DefinedHost | undefined = findHost(known, [address])
    // The default name of a VIP needs no entry. No two VIPs get one name, and a name in the site file wins.
    const hasCustomName = host !== undefined && host.name !== `${site.cluster}-vip-${address}`
    if (hasCustomName && !Object.values(vips).some(({ name }) => name === host.name))
      vips[key] = { name: host.name, ...vips[key] }
  }
  const names = { 'real-servers': Object.fromEntries(addressesByName), vips }
  const reachable = listWithoutDirectors({ ...site, ...names }).filter(({ isUnreachable }) => !isUnreachable)
  const listed: SetupServer[] = await listServers(
    session,
    reachable.flatMap(({ addresses }) => addresses[0] ?? []),
    logins,
  )
  const servers: ClassicHost[] = listed.flatMap(({ address, title, machine }) =>
    reachable
      .filter(({ addresses }) => addresses[0] === address)
      .map(({ name, addresses }) => ({ name, addresses: [...addresses], title, machine, isDirector: false })),
  )
  return { ...names, servers }
}
