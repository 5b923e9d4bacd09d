/** Finds the MACs of the directors and real servers, so that the check can name the hosts that respond for a VIP. */

import { addressesOf, familyOf, isInSubnet, ownAddressesOf, parseAddress } from '@lvs/host/addresses'
import { groupAlike } from '@lvs/host/data'
import type { Model } from '@lvs/host/keepalived-conf'
import {
  type Interface,
  macsOf,
  type Neighbour,
  ownMacsOf,
  readNeighbours,
  readVirtualMac,
} from '@lvs/host/network'
import { valueIfOk } from '@lvs/host/probes'
import { singlePing } from '@lvs/host/requests'
import { withinSeconds } from '@lvs/plugin'
import { uniq } from 'es-toolkit/array'
import { allVipsOf, type ConflictFacts, type HostFacts, type VipFacts, type VipPlace } from '../facts.ts'
import type { RequestContext } from '../gather-context.ts'
import type { KnownHostOption } from '../options.ts'
import { mapVipsInParallel } from '../plan.ts'
import { sendRequests } from '../requests/gather/probe-vip.ts'

/** A director or a real server, before the check knows its MAC. */
interface KnownHost extends KnownHostOption {
  readonly role: HostFacts['role']
  /** Its address is that of its adverts, which may use another network than the VIPs. */
  readonly isUnicastPeer?: true
  readonly isGiven?: true
  readonly isThisHost?: boolean
  /** The interfaces in the network of its address. undefined if the check takes it for that of the VIPs. */
  readonly devices?: readonly string[]
  /** The MACs that have answered for its address during this run. */
  readonly replies?: readonly Pick<Neighbour, 'device' | 'mac'>[]
}

/** The maximum number of real servers whose MACs are looked up. A keepalived.conf can contain thousands. */
const realServerLimit = 256

/** Seconds for a lookup. It runs beside the requests for the VIPs, and must leave time for one request of its own. */
const lookupSeconds = 1.5

/** Lists the known hosts, and finds the MACs of the directors. `places` are those of the VIPs. */
export async function findKnownHosts(
  model: Model | undefined,
  peer: Model | undefined,
  places: readonly VipPlace[],
  context: RequestContext,
): Promise<KnownHost[]> {
  const own = ownAddressesOf(valueIfOk(context.interfaces) ?? [])
  const known = listKnownHosts(await resolveGivenHosts(own, context), model, peer, own)
  const directors = known.filter(({ role }) => role === 'director')
  const [located, hasPinged] = await Promise.all([
    Promise.all(known.map(host => locateDirector(host, places, context))),
    pingToLearnMacs(directors, context.neighbours, context),
  ])
  if (!hasPinged) return located
  // The table is read right after the pings: in a split brain, the second round of requests may leave no time for it.
  const table = valueIfOk(await readNeighbours(context.probes, context.deadline)) ?? []
  return located.map(host => ({
    ...host,
    replies: [...(host.replies ?? []), ...table.filter(({ address }) => address === host.address)],
  }))
}

/** Lists the hosts of the options, once for each address. A name that cannot be resolved gives a host without an address. */
async function resolveGivenHosts(
  own: readonly string[],
  { options, instances, probes, deadline }: RequestContext,
): Promise<KnownHost[]> {
  const vips = new Set([...options.hostname, ...instances.flatMap(allVipsOf)])
  const resolve = async (role: KnownHost['role'], option: KnownHostOption): Promise<KnownHost[]> => {
    const host: KnownHost = { role, isGiven: true, ...option }
    if (option.address === undefined || parseAddress(option.address)) return [host]
    const found = await probes.resolve(option.address, undefined, withinSeconds(lookupSeconds, deadline))
    const addresses = uniq(valueIfOk(found) ?? []).filter(address => !vips.has(address))
    return (addresses.length > 0 ? addresses : [undefined]).map(address => ({ ...host, address }))
  }
  const all = await Promise.all([
    ...options.director.map(option => resolve('director', option)),
    ...options.realserver.map(option => resolve('realserver', option)),
  ])
  // Debian gives its own name the address 127.0.1.1.
  const isOwn = ({ address = '' }: KnownHost): boolean => own.includes(address) || address.startsWith('127.')
  return all.flatMap(same => (same.some(isOwn) ? same.map(host => ({ ...host, isThisHost: true })) : same))
}

/**
 * Finds the interfaces that lead to a director of --director. With --config, its address may be in a management network.
 * So it asks for that address in the networks of the VIPs: by default, Linux answers ARP for each of its addresses.
 */
async function locateDirector(
  host: KnownHost,
  places: readonly VipPlace[],
  context: RequestContext,
): Promise<KnownHost> {
  const { options, interfaces, arping, neighbours } = context
  const { role, isGiven, isThisHost, mac, address } = host
  if (role !== 'director' || !isGiven || isThisHost || mac !== undefined || options.config === undefined)
    return host
  if (address === undefined) return { ...host, devices: [] }
  const devices: string[] = (valueIfOk(interfaces) ?? []).flatMap(({ name, addresses }) =>
    addresses.some(own => isInSubnet(address, own.address, own.prefix)) ? name : [],
  )
  const learned = neighbours.flatMap(entry => (entry.address === address && entry.mac ? entry.device : []))
  const others = places.filter(place => place.running && !learned.includes(place.interface))
  const once: RequestContext = { ...context, options: { ...options, count: 1 } }
  const asked = arping && familyOf(address) === 4 ? uniq(others.map(place => place.interface)) : []
  const replies = await Promise.all(
    asked.map(async device => {
      const place = { interface: device, running: true, held: false, onLoopback: false, dadFailed: false }
      const round = await sendRequests(address, place, once)
      return (round.ok ? macsOf(round.value) : []).map(mac => ({ device, mac }))
    }),
  )
  return { ...host, devices, replies: replies.flat() }
}

/**
 * Lists the hosts of the options first, then those of both keepalived.conf files: directors that use unicast, by their
 * router_id if it is known, and real servers. The first name of an address counts.
 * @param own the addresses of this host
 */
function listKnownHosts(
  named: readonly KnownHost[],
  model: Model | undefined,
  peer: Model | undefined,
  own: readonly string[],
): KnownHost[] {
  const configs = [model, peer].flatMap(model => model ?? [])
  const sources = configs.flatMap(({ instances, global }) =>
    instances.flatMap(({ unicastSource }) => {
      const address = unicastSource?.value
      return address === undefined ? [] : { name: global.routerId?.value ?? address, address }
    }),
  )
  const peers = configs.flatMap(({ instances }) =>
    instances.flatMap(({ unicastPeers }) =>
      unicastPeers.map(({ value }) => ({ name: value, address: value })),
    ),
  )
  const servers = new Set(model?.virtualServers.flatMap(({ realServers }) => addressesOf(realServers)))
  // If the options name both directors of a pair, the unicast peer is the other one.
  const directors = named.filter(({ role }) => role === 'director')
  const others = uniq(directors.flatMap(({ name, isThisHost }) => (isThisHost ? [] : name)))
  const isPair =
    others.length === 1 &&
    directors.some(({ isThisHost }) => isThisHost) &&
    model?.instances.every(
      ({ unicastPeers }) => unicastPeers.filter(({ value }) => !own.includes(value)).length <= 1,
    )
  const rename = ({ name, address }: { name: string; address: string }): string =>
    (isPair && !own.includes(address) && others[0]) || name
  const configured: KnownHost[] = [
    ...[...sources, ...peers].map(
      each => ({ role: 'director', isUnicastPeer: true, ...each, name: rename(each) }) as const,
    ),
    ...[...servers]
      .slice(0, realServerLimit)
      .map(address => ({ role: 'realserver' as const, name: address, address })),
  ]
  const taken = new Set(named.map(({ address }) => address))
  const distinct = groupAlike(configured, ({ address }) => address).map(([first]) => first)
  return [...named, ...distinct.filter(({ address }) => !taken.has(address))]
}

/** Pings the other hosts that the neighbour table lacks, so that the kernel learns their MACs. True if it sent a ping. */
async function pingToLearnMacs(
  known: readonly KnownHost[],
  table: readonly Neighbour[],
  { probes, deadline, interfaces }: RequestContext,
): Promise<boolean> {
  const found = new Set([
    ...table.flatMap(({ mac, address }) => (mac === undefined ? [] : address)),
    ...ownAddressesOf(interfaces.ok ? interfaces.value : []),
  ])
  const missing = new Set(
    known
      .flatMap(({ address, isThisHost }) => (isThisHost ? [] : (address ?? [])))
      .filter(each => !found.has(each)),
  )
  await mapVipsInParallel([...missing], target => probes.ping(singlePing(target), deadline))
  return missing.size > 0
}

const otherAddressLimit = 20

/** Finds out which hosts have responded. It looks up real servers only if a host other than a director has responded. */
export async function identifyHosts(
  known: readonly KnownHost[],
  vips: readonly VipFacts[],
  context: RequestContext,
): Promise<Pick<ConflictFacts, 'hosts' | 'ownMacs' | 'otherAddresses'>> {
  const { probes, deadline } = context
  const interfaces = valueIfOk(context.interfaces) ?? []
  const seen = new Set(vips.flatMap(listMacs))
  let table = context.neighbours
  let hosts = describeHosts(known, interfaces, table, seen)
  const readAgain = async (): Promise<void> => {
    const entries = await readNeighbours(probes, deadline)
    table = entries.ok ? keepForgotten(entries.value, table) : table
    hosts = describeHosts(known, interfaces, table, seen)
  }
  const listDirectors = (): HostFacts[] => hosts.filter(({ role }) => role === 'director')
  const hasStranger = (): boolean => !seen.isSubsetOf(new Set(listDirectors().flatMap(({ macs }) => macs)))
  if (hasStranger() || listDirectors().some(({ macs }) => macs.length === 0)) await readAgain()
  const servers = known.filter(({ role }) => role === 'realserver')
  if (hasStranger() && (await pingToLearnMacs(servers, table, context))) await readAgain()
  const asked = new Set(vips.map(({ vip }) => vip))
  return {
    hosts: hosts.filter(({ role, macs }) => role === 'director' || macs.some(mac => seen.has(mac))),
    ownMacs: ownMacsOf(interfaces),
    otherAddresses: table
      .filter(({ mac = '', address }) => seen.has(mac) && !asked.has(address) && !address.startsWith('fe80:'))
      .slice(0, otherAddressLimit),
  }
}

/**
 * Keeps the neighbour entries that have vanished since the earlier reading. With more than 128 neighbours, the kernel
 * removes those that it has not used for a minute, which may happen during a check.
 */
function keepForgotten(now: readonly Neighbour[], before: readonly Neighbour[]): Neighbour[] {
  const present = new Set(addressesOf(now))
  return [...now, ...before.filter(({ address }) => !present.has(address))]
}

function listMacs({ rounds = [], oldEntry, byKernel }: VipFacts): string[] {
  return [...rounds.flatMap(macsOf), ...[oldEntry?.mac, byKernel?.entry?.mac].flatMap(mac => mac ?? [])]
}

function describeHosts(
  known: readonly KnownHost[],
  interfaces: readonly Interface[],
  table: readonly Neighbour[],
  seen: ReadonlySet<string>,
): HostFacts[] {
  const ownMacs = ownMacsOf(interfaces)
  const ownAddresses = ownAddressesOf(interfaces)
  return known.map(host => {
    const { role, name, mac, address, isUnicastPeer, isGiven, devices, replies = [] } = host
    const isThisHost =
      host.isThisHost ?? (ownMacs.includes(mac ?? '') || ownAddresses.includes(address ?? ''))
    const learned = table.filter(neighbour => neighbour.address === address && neighbour.mac !== undefined)
    // A router with proxy ARP replies too. So a reply only counts if its host also answers for a VIP.
    // A vmac interface may reply as well, but its MAC belongs to no host.
    const counted = replies.filter(({ mac = '' }) => seen.has(mac) && readVirtualMac(mac) === undefined)
    const entries = [...learned, ...counted]
    const found = new Set(entries.flatMap(entry => entry.mac ?? []))
    const macs = isThisHost ? ownMacs : mac === undefined ? [...found] : [mac]
    const isLocated = devices !== undefined || (isUnicastPeer && entries.length > 0)
    const seenOn = isLocated ? [...(devices ?? []), ...entries.map(({ device }) => device)] : undefined
    return { role, name, address, macs, isThisHost, isGiven, seenOn }
  })
}
