/** Finds the MACs of the directors and real servers, so that the check can name the hosts that respond for a VIP. */

import { addressesOf, ownAddressesOf } from '#core/address.ts'
import { groupAlike } from '#core/group-alike.ts'
import { macsOf } from '#parsers/arp/round.ts'
import { type Interface, ownMacsOf } from '#parsers/host/interface.ts'
import type { Neighbour } from '#parsers/host/neighbour.ts'
import type { Model } from '#parsers/keepalived/model.ts'
import { readNeighbours } from '#probe/host/neighbours.ts'
import { singlePing } from '#probe/net/single-ping.ts'
import { valueIfOk } from '#probe/outcome.ts'
import type { ConflictFacts, HostFacts, VipFacts } from '../facts.ts'
import type { RequestContext } from '../gather-context.ts'
import type { ConflictOptions, KnownHostOption } from '../options.ts'
import { mapVipsInParallel } from '../plan.ts'

/** A director or a real server, before the check knows its MAC. */
interface KnownHost extends KnownHostOption {
  readonly role: HostFacts['role']
  /** Its address is that of its adverts, which may use another network than the VIPs. */
  readonly isUnicastPeer?: true
}

/** The maximum number of real servers whose MACs are looked up. A keepalived.conf can contain thousands. */
const realServerLimit = 256

/**
 * Lists the hosts of the options first, then those of both keepalived.conf files: directors that use unicast, by their
 * router_id if it is known, and real servers. The first name of an address counts.
 */
export function listKnownHosts(
  options: Pick<ConflictOptions, 'director' | 'realserver'>,
  model: Model | undefined,
  peer: Model | undefined,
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
  const named: KnownHost[] = [
    ...options.director.map(option => ({ role: 'director' as const, ...option })),
    ...options.realserver.map(option => ({ role: 'realserver' as const, ...option })),
  ]
  const configured: KnownHost[] = [
    ...[...sources, ...peers].map(each => ({ role: 'director', isUnicastPeer: true, ...each }) as const),
    ...[...servers]
      .slice(0, realServerLimit)
      .map(address => ({ role: 'realserver' as const, name: address, address })),
  ]
  const taken = new Set(named.map(({ address }) => address))
  const distinct = groupAlike(configured, ({ address }) => address).map(([first]) => first)
  return [...named, ...distinct.filter(({ address }) => !taken.has(address))]
}

/** Pings the other hosts that are missing from the neighbour table, so that the kernel finds out their MACs. */
export async function findMacs(
  known: readonly KnownHost[],
  table: readonly Neighbour[],
  { probes, deadline, interfaces }: RequestContext,
): Promise<boolean> {
  const found = new Set([
    ...table.flatMap(({ mac, address }) => (mac === undefined ? [] : address)),
    ...ownAddressesOf(interfaces.ok ? interfaces.value : []),
  ])
  const missing = new Set(known.flatMap(({ address }) => address ?? []).filter(each => !found.has(each)))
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
  let hosts = describeHosts(known, interfaces, table)
  const readAgain = async (): Promise<void> => {
    const entries = await readNeighbours(probes, deadline)
    table = entries.ok ? keepForgotten(entries.value, table) : table
    hosts = describeHosts(known, interfaces, table)
  }
  const listDirectors = (): HostFacts[] => hosts.filter(({ role }) => role === 'director')
  const hasStranger = (): boolean => !seen.isSubsetOf(new Set(listDirectors().flatMap(({ macs }) => macs)))
  if (hasStranger() || listDirectors().some(({ macs }) => macs.length === 0)) await readAgain()
  const servers = known.filter(({ role }) => role === 'realserver')
  if (hasStranger() && (await findMacs(servers, table, context))) await readAgain()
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
): HostFacts[] {
  const ownMacs = ownMacsOf(interfaces)
  const ownAddresses = ownAddressesOf(interfaces)
  return known.map(({ role, name, mac, address, isUnicastPeer }) => {
    const isThisHost = ownMacs.includes(mac ?? '') || ownAddresses.includes(address ?? '')
    const entries = table.filter(neighbour => neighbour.address === address && neighbour.mac !== undefined)
    const found = new Set(entries.flatMap(entry => entry.mac ?? []))
    const macs = isThisHost ? ownMacs : mac === undefined ? [...found] : [mac]
    const seenOn = isUnicastPeer && entries.length > 0 ? entries.map(({ device }) => device) : undefined
    return { role, name, address, macs, isThisHost, seenOn }
  })
}
