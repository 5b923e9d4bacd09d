import { familyOf } from '../../../core/address.ts'
import type { Packet } from '../../../parsers/firewall/packet.ts'
import type { Hook } from '../../../parsers/firewall/ruleset.ts'
import type { Journey } from '../../packet-filter/packet-to-follow.ts'
import type { ExpectedFacts, ExpectedInstance } from '../facts.ts'
import type { BalancedServer, BalancedService, PacketFilterFacts } from './facts.ts'

/** A packet that must pass the filter of a director. */
export interface DirectorJourney extends Journey {
  readonly kind: 'first' | 'next' | 'forwarded' | 'answer' | 'discovery' | 'error' | 'check' | 'reply'
  /** The service; for discovery, it may be any of the VIP. */
  readonly service: BalancedService
  readonly server?: BalancedServer
}

const [into, out] = [
  ['prerouting', 'input'],
  ['output', 'postrouting'],
] as const satisfies Hook[][]

/** The packets of clients, answers that return through the director, and health checks. */
export function listJourneys(
  facts: Omit<PacketFilterFacts, 'firewall'>,
  instances: readonly ExpectedInstance[],
): DirectorJourney[] {
  const arrivals = mapArrivals(instances)
  const clients = facts.services.flatMap(service => followClients(service, facts, arrivals))
  return [...clients, ...listChecks(facts)]
}

/** After so many health checks, only those to a new host or port are followed. */
const manyChecks = 100

function listChecks({ services, links }: Pick<PacketFilterFacts, 'services' | 'links'>): DirectorJourney[] {
  const checks = new Map<string, DirectorJourney[]>()
  const seen = new Set<string | number | undefined>()
  for (const service of services) {
    for (const server of service.servers) {
      const { address, checked } = server
      if (checks.size >= manyChecks && seen.has(address) && seen.has(checked)) continue
      seen.add(address).add(checked)
      checks.set(`${address} ${checked}`, followChecks(service, server, links))
    }
  }
  return [...checks.values()].flat()
}

/** The interface of each VIP. */
export function mapArrivals(instances: readonly ExpectedInstance[]): ReadonlyMap<string, string | undefined> {
  return new Map(
    instances.flatMap(({ vips, interface: own, ownInterface }) =>
      vips.map(({ address, device }) => [address, device ?? ownInterface ?? own] as const),
    ),
  )
}

function followClients(
  service: BalancedService,
  facts: Omit<PacketFilterFacts, 'firewall'>,
  arrivals: ReadonlyMap<string, string | undefined>,
): DirectorJourney[] {
  const { family, address, servers } = service
  // A firewall mark may have no address. Port 0 is every port.
  if (address === undefined) return []
  const protocol = service.protocol.toLowerCase()
  const port = service.port === 0 ? undefined : service.port
  const arrival = arrivals.get(address)
  const links = arrival === undefined ? undefined : [arrival]
  const request = (states: Packet['states'], flags: Packet['flags']): Packet => {
    return {
      family,
      protocol,
      address,
      place: 'local',
      port,
      mark: 0,
      in: links,
      outside: facts.own,
      states,
      flags,
    }
  }
  const method = servers[0]?.method ?? 'DR'
  const isTcp = protocol === 'tcp'
  const first = request(['new'], isTcp ? ['syn'] : undefined)
  const journeys: DirectorJourney[] = [
    { kind: 'first', service, hooks: into, packet: first, clients: service.clients },
  ]
  if (isTcp) {
    const next = request(statesOfNext(method, facts), ['ack'])
    journeys.push({ kind: 'next', service, hooks: into, packet: next })
  }
  if (family === 6) {
    // Connection tracking ignores neighbour discovery. Its packets have other addresses.
    const about = { family, protocol: 'icmpv6', type: '135', states: ['untracked'], in: links, mark: 0 }
    journeys.push({ kind: 'discovery', service, hooks: into, packet: about })
  }
  // With DR, packets keep the address of the service: for the rules, only their interface differs.
  const direct = new Set(servers.flatMap(each => (each.method === 'DR' ? [facts.links[each.address]] : [])))
  // Without net.ipv4.vs.conntrack, the tables of NAT do not see packets of IPVS.
  const forwarded = {
    family,
    protocol,
    address,
    port,
    outside: facts.own,
    states: first.states,
    flags: first.flags,
    out: undefined,
    mark: service.mark ?? 0,
    skipsNat: facts.conntrack !== true,
  }
  for (const link of direct) {
    const packet = { ...forwarded, out: link === undefined ? undefined : [link] }
    journeys.push({ kind: 'forwarded', service, hooks: out, packet })
  }
  if (method === 'TUN') {
    // The tunnel adds a header, so full packets are too large for it. IPVS tells the client (ip_vs_xmit.c).
    const [name, type] = family === 4 ? (['icmp', '3'] as const) : (['icmpv6', '2'] as const)
    const about = { family, protocol: name, type, mark: 0 }
    journeys.push({ kind: 'error', service, hooks: ['output'], packet: about })
  }
  for (const server of servers) {
    if (server.method === 'DR') continue
    const link = facts.links[server.address]
    const leaving = link === undefined ? undefined : [link]
    if (server.method === 'TUN') {
      const outer = familyOf(server.address) === 6 ? 'ipv6' : 'ipencap'
      const packet = {
        family,
        protocol: outer,
        address: server.address,
        out: leaving,
        states: ['new'],
        mark: 0,
      }
      journeys.push({ kind: 'forwarded', service, server, hooks: ['output'], packet })
    }
    if (server.method === 'NAT') {
      const packet = {
        ...forwarded,
        address: server.address,
        port: server.port || port,
        out: leaving,
        skipsNat: true,
      }
      journeys.push({ kind: 'forwarded', service, server, hooks: out, packet })
      const answer = { family, protocol, source: server.address, sourcePort: server.port, in: leaving }
      for (const about of answersThroughNat(isTcp, facts.conntrack))
        journeys.push({
          kind: 'answer',
          service,
          server,
          hooks: ['prerouting', 'forward'],
          packet: { ...answer, ...about, mark: 0, skipsNat: true },
        })
    }
  }
  return journeys
}

/**
 * What connection tracking says of all packets after the first one. IPVS takes them before their connection is confirmed, so
 * each looks new. With net.ipv4.vs.conntrack, it sees only one direction of DR and TUN.
 */
function statesOfNext(
  method: BalancedServer['method'],
  { conntrack, loose }: Pick<PacketFilterFacts, 'conntrack' | 'loose'>,
): readonly string[] | undefined {
  if (conntrack === undefined) return undefined
  if (conntrack) return [method === 'NAT' ? 'established' : 'invalid']
  if (loose === undefined) return ['new', 'invalid']
  return [loose ? 'new' : 'invalid']
}

/** An answer without a known connection is invalid if it confirms one, and new otherwise. */
function answersThroughNat(
  isTcp: boolean,
  conntrack: boolean | undefined,
): Pick<Packet, 'states' | 'flags'>[] {
  if (!isTcp || conntrack === undefined) return [{}]
  if (conntrack) return [{ states: ['established'], flags: ['syn', 'ack'] }]
  return [
    { states: ['invalid'], flags: ['syn', 'ack'] },
    { states: ['new'], flags: ['ack'] },
  ]
}

/** keepalived connects to the real server, and gets an answer. */
function followChecks(
  service: BalancedService,
  server: BalancedServer,
  links: PacketFilterFacts['links'],
): DirectorJourney[] {
  if (server.checked === undefined) return []
  const link = links[server.address]
  const { address, checked } = server
  const family = familyOf(address)
  const device = link === undefined ? undefined : [link]
  const request: Packet = {
    family,
    protocol: 'tcp',
    mark: 0,
    address,
    port: checked,
    out: device,
    states: ['new'],
    flags: ['syn'],
  }
  // Any port of a client.
  const reply: Packet = {
    family,
    protocol: 'tcp',
    mark: 0,
    source: address,
    sourcePort: checked,
    port: 45_000,
    in: device,
    states: ['established'],
    flags: ['syn', 'ack'],
  }
  const discovery: Packet = {
    family,
    protocol: 'icmpv6',
    type: '136',
    states: ['untracked'],
    in: device,
    mark: 0,
  }
  return [
    ...(family === 6 ? [{ kind: 'reply', service, server, hooks: into, packet: discovery } as const] : []),
    { kind: 'check', service, server, hooks: out, packet: request },
    { kind: 'reply', service, server, hooks: into, packet: reply },
  ]
}

/** An advert that this director receives or sends. */
export interface AdvertJourney extends Journey {
  readonly instance: string
}

export function listAdverts(instances: readonly ExpectedInstance[], way: 'in' | 'out'): AdvertJourney[] {
  return instances.map(({ name, vips, interface: own, ownInterface, group }) => {
    const links = [own, ownInterface].flatMap(each => each ?? [])
    const packet: Packet = {
      family: vips.every(({ address }) => familyOf(address) === 6) ? 6 : 4,
      protocol: 'vrrp',
      ...(group !== undefined && { address: group, place: 'multicast' }),
      [way]: links.length === 0 ? undefined : links,
      ...{ states: ['new'], mark: 0, skipsNat: true },
    }
    return { instance: name, hooks: way === 'in' ? into : out, packet }
  })
}

/** Connections that the sync daemon receives from the other director, and those that it sends there. */
export function listCopies(daemon: ExpectedFacts['syncDaemon']): Journey[] {
  if (daemon === undefined) return []
  const { interface: link, group = '224.0.0.81', port = 8848 } = daemon
  const family = familyOf(group)
  const packet = {
    family,
    protocol: 'udp',
    address: group,
    port,
    place: 'multicast',
    skipsNat: true,
    states: ['new'],
    mark: 0,
  } as const
  return [
    { hooks: into, packet: { ...packet, in: [link] } },
    { hooks: out, packet: { ...packet, out: [link] } },
  ]
}
