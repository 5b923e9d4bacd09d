/** Builds the sample packets that the check traces through the firewall rules of a real server. */

import { familyOf, formatEndpoint, networkOf, parseAddress } from '@lvs/host/addresses'
import { contains, type Packet, type PacketStop, readAddressRange } from '@lvs/host/firewall'
import type { Interface } from '@lvs/host/network'
import { fewClients } from '#shared/firewall/facts.ts'
import type { PacketToTrace } from '#shared/firewall/packet-to-follow.ts'
import { describeOuterPacket } from '#shared/firewall/tunnel.ts'
import { type ForwardedService, interfacesOf, type LocalServerFacts, servedAddress } from '../facts.ts'
import { hasAddress, isTunnel } from '../interfaces/director-links.ts'

/** A sample packet of a service, with its kind. */
export interface ServerJourney extends PacketToTrace {
  readonly kind: 'request' | 'answer' | 'tunnel' | 'discovery' | 'health check'
  readonly target: ForwardedService
}

/**
 * Lists the packets that must pass: those of clients, the responses to them, and the health checks.
 * With DR and TUN, the responses come from the VIP. With TUN, the requests arrive inside packets of the director.
 */
export function listJourneys(
  targets: readonly ForwardedService[],
  facts: Pick<LocalServerFacts, 'facing' | 'interfaces' | 'directors' | 'clients'>,
): ServerJourney[] {
  const { facing, directors = [], clients = {} } = facts
  const all = interfacesOf(facts)
  const tunnels = all.filter(isTunnel).map(({ name }) => name)
  const byVip = Map.groupBy(targets, ({ vip }) => vip)
  return targets.flatMap(target => {
    const { method, rip, vip = '', service, redirect } = target
    const address = servedAddress(target)
    if (service === undefined || (address === undefined && method !== 'NAT')) return []
    // The check does not follow packets that this host forwards, or those of a rule that it does not know.
    if (redirect !== undefined && (redirect.isElsewhere || redirect.chain === undefined)) return []
    const links = facing[vip]?.length === 0 ? undefined : facing[vip]
    const [protocol, family] = [service.protocol.toLowerCase(), parseAddress(address ?? vip)?.family ?? 4]
    const isTcp = protocol === 'tcp'
    // The addresses and networks that are no clients. Rules about them do not matter.
    const outside = method === 'NAT' ? listNetworks(all, address ?? '') : listCheckers(target, clients)
    const known = clients[address ?? '']?.filter(
      client => !outside.some(each => contains(readAddressRange(each), readAddressRange(client))),
    )
    const incoming = { family, protocol, address, place: 'local', port: service.port, mark: 0 } as const
    const arrival = {
      in: method === 'TUN' ? tunnels : findIngressInterfaces(vip, links, all),
      outside,
      isUnpacked: method === 'TUN',
    }
    const into = { kind: 'request', target, hooks: ['prerouting', 'input'] } as const
    const opening = { states: ['new'], flags: isTcp ? ['syn'] : undefined }
    // After a redirect, the rules see the new address and port.
    const final = { address: redirect?.address ?? address, port: redirect?.port ?? service.port }
    const request = {
      ...incoming,
      ...arrival,
      ...(redirect && ({ ...final, isRedirected: true, mark: undefined } as const)),
    }
    const hooks = redirect === undefined ? into.hooks : (['input'] as const)
    // The kernel records clients by address, not by port. So they may have used another service.
    const mayHaveOthers: boolean = method === 'NAT' || !isTcp || (byVip.get(target.vip)?.length ?? 0) > 1
    const recent = { clients: known, isSample: (clients[address ?? '']?.length ?? 0) > fewClients }
    const journeys: ServerJourney[] = [
      { ...into, hooks, ...recent, mayHaveOthers, packet: { ...request, ...opening } },
    ]
    if (isTcp)
      journeys.push({ ...into, hooks, packet: { ...request, states: ['established'], flags: ['ack'] } })
    const answer = { family, protocol, source: final.address, sourcePort: final.port, mark: 0, out: links }
    const flags = isTcp ? ['syn', 'ack'] : undefined
    journeys.push({
      kind: 'answer',
      clients: recent.isSample ? undefined : known,
      target,
      hooks: redirect === undefined ? ['output', 'postrouting'] : ['output'],
      packet: { ...answer, states: ['established'], flags },
    })
    if (method === 'TUN' && rip !== undefined) {
      const outer = describeOuterPacket(family, rip, target.tunnel)
      const packet = { ...outer, place: 'local', in: links, states: ['new'], mark: 0 }
      journeys.push({ ...into, kind: 'tunnel', packet })
    }
    if (family === 6) {
      // Connection tracking ignores neighbour discovery. Its packets have other addresses.
      const about = { family, protocol: 'icmpv6', type: '135', states: ['untracked'], in: links, mark: 0 }
      journeys.push({ ...into, kind: 'discovery', packet: about })
    }
    if (rip !== undefined) {
      const check = { ...incoming, address: rip, port: final.port, in: links, ...opening }
      // With NAT, health checks go to the same address as clients, so they need no packet of their own.
      if (rip !== address) journeys.push({ ...into, kind: 'health check', packet: check })
      for (const source of directors.filter(director => familyOf(director) === familyOf(rip)))
        journeys.push({ ...into, kind: 'health check', packet: { ...check, source } })
    }
    return journeys
  })
}

/**
 * Returns the interfaces on which requests for a VIP arrive.
 * A host in the network of the VIP sends to its virtual MAC address.
 * A router elsewhere may send to any address of this host.
 */
function findIngressInterfaces(
  vip: string,
  links: readonly string[] | undefined,
  interfaces: readonly Interface[],
): readonly string[] | undefined {
  const { virtual = [], real = [] } = Object.groupBy(
    interfaces.filter(({ name }) => links?.includes(name)),
    ({ kind }) => (kind === 'macvlan' ? 'virtual' : 'real'),
  )
  const isNear = real.some(({ addresses }) =>
    addresses.some(({ address, prefix }) => networkOf(address, prefix) === networkOf(vip, prefix)),
  )
  const holding = virtual.filter(each => hasAddress(each, vip))
  return isNear && holding.length > 0 ? holding.map(({ name }) => name) : links
}

/** Lists the hosts that use the address of the real server, but not the VIP. They are directors, not clients. */
function listCheckers(
  { vip = '', rip = '' }: ForwardedService,
  clients: NonNullable<LocalServerFacts['clients']>,
): string[] {
  return (clients[rip] ?? []).filter(each => clients[vip]?.includes(each) === false)
}

/**
 * Lists the networks of the real server's address.
 * Behind NAT, clients are never in them: the responses would not return through the director.
 */
function listNetworks(interfaces: readonly Interface[], rip: string): string[] {
  const own = interfaces.flatMap(({ addresses }) => addresses.filter(({ address }) => address === rip))
  return own.flatMap(({ prefix }) => networkOf(rip, prefix) ?? [])
}

/** Returns the rest of the path of a packet, after a rule has sent it to another port of this host. */
export function followRedirect(
  { how, to = '' }: PacketStop,
  { packet }: PacketToTrace,
): PacketToTrace | undefined {
  const [isLocal, port = packet.port] = /^(?:this host|port (\d+))$/.exec(to) ?? []
  if (how !== 'redirected' || isLocal === undefined) return undefined
  return {
    hooks: ['input'],
    packet: { ...packet, address: undefined, port: Number(port), isRedirected: true },
  }
}

/** Returns the packets of both directions of a connection from this host to itself. */
export function followOwnConnection(host: string, port: number): PacketToTrace[] {
  const both = {
    family: familyOf(host),
    protocol: 'tcp',
    source: host,
    address: host,
    place: 'local',
    mark: 0,
    skipsNat: true,
  }
  const packets: Packet[] = [
    { ...both, port, states: ['new'], flags: ['syn'] },
    { ...both, sourcePort: port, states: ['established'], flags: ['syn', 'ack'] },
  ]
  return packets.flatMap((packet): PacketToTrace[] => [
    { hooks: ['output', 'postrouting'], packet: { ...packet, out: ['lo'] } },
    { hooks: ['prerouting', 'input'], packet: { ...packet, in: ['lo'] } },
  ])
}

/** Parses where a rule sends clients: `192.0.2.30:8080`, `port 3128`. undefined if that is unknown. */
export function parseRedirectEndpoint(
  to: string | undefined,
  { target, packet }: ServerJourney,
): { readonly name: string; readonly host: string; readonly port: number } | undefined {
  const [, host = target.rip ?? packet.address, port = packet.port] =
    /^(?:port |\[?([\d.]{1,15}|[\da-f:]+(?=\]|$))?\]?:?)(\d+)?$/.exec(to ?? '') ?? []
  if (host === undefined || port === undefined) return undefined
  const suffix: string = packet.protocol === 'tcp' ? '' : `/${packet.protocol}`
  return { name: formatEndpoint(host, Number(port)) + suffix, host, port: Number(port) }
}
