/** Lists the packets of clients, health checks and the sync daemon, to trace them through the firewall rules of a director. */

import { familyOf } from '@lvs/host/addresses'
import {
  answersThroughNat,
  betweenDirectors,
  type Hook,
  inboundHooks,
  outboundHooks,
  type Packet,
} from '@lvs/host/firewall'
import type { PacketToTrace } from '#shared/firewall/packet-to-follow.ts'
import { describeOuterPacket } from '#shared/firewall/tunnel.ts'
import type { ExpectedFacts, ExpectedInstance } from '../facts.ts'
import type { BalancedServer, BalancedService, DirectorFirewallFacts } from './facts.ts'

/** A packet that must pass the firewall of a director. */
export interface DirectorJourney extends PacketToTrace {
  /**
   * `first`, `next`: the first and any later packet of a client. `forwarded`: what IPVS sends to a real server.
   * `answer`: a response through NAT. `discovery`: an IPv6 neighbour solicitation. `error`: ICMP "too big" for a tunnel.
   * `check`, `reply`: a health check, and what the real server sends back.
   */
  readonly kind: 'first' | 'next' | 'forwarded' | 'answer' | 'discovery' | 'error' | 'check' | 'reply'
  /** The service; for discovery, it may be any of the VIP. */
  readonly service: BalancedService
  readonly server?: BalancedServer
}

/** Returns the interfaces of a packet: this one, or undefined for any if it is unknown. */
const on = (link: string | undefined) => (link === undefined ? undefined : [link])

/**
 * The common fields of neighbour discovery packets.
 * Connection tracking ignores them, and they have other addresses than the service.
 */
const discovery = { family: 6, protocol: 'icmpv6', states: ['untracked'], mark: 0 } as const

/** Lists the packets of clients, the responses that return through the director, and the health checks. */
export function listJourneys(
  facts: Omit<DirectorFirewallFacts, 'firewall'>,
  instances: readonly ExpectedInstance[],
): DirectorJourney[] {
  const arrivals = mapArrivals(instances)
  const vips = new Set([...arrivals.keys(), ...facts.services.flatMap(({ address }) => address ?? [])])
  const clients = facts.services.flatMap(service => followClients(service, facts, arrivals, vips))
  return [...clients, ...listChecks(facts)]
}

/** After so many health checks, only those to a new host or port are followed. */
const manyChecks = 100

function listChecks({
  services,
  links,
}: Pick<DirectorFirewallFacts, 'services' | 'links'>): DirectorJourney[] {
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

/** Returns the interface of each VIP. */
export function mapArrivals(instances: readonly ExpectedInstance[]): ReadonlyMap<string, string | undefined> {
  return new Map(
    instances.flatMap(({ vips, interface: own, ownInterface }) =>
      vips.map(({ address, device }) => [address, device ?? ownInterface ?? own] as const),
    ),
  )
}

function followClients(
  service: BalancedService,
  facts: Omit<DirectorFirewallFacts, 'firewall'>,
  arrivals: ReadonlyMap<string, string | undefined>,
  vips: ReadonlySet<string>,
): DirectorJourney[] {
  const { family, address } = service
  // A firewall mark may have no address. Port 0 is every port.
  if (address === undefined) return []
  const protocol = service.protocol.toLowerCase()
  const port = service.port === 0 ? undefined : service.port
  const servers = listRemote(service, facts)
  const method = service.servers[0]?.method ?? 'DR'
  const isTcp = protocol === 'tcp'
  const links = on(arrivals.get(address))
  const opening = { states: ['new'], flags: isTcp ? ['syn'] : undefined } satisfies Partial<Packet>
  const request = { family, protocol, address, port, outside: facts.own, ...opening }
  const first: Packet = { ...request, place: 'local', mark: 0, in: links }
  const journeys: DirectorJourney[] = [
    { kind: 'first', service, hooks: inboundHooks, packet: first, clients: service.clients },
  ]
  const add = (
    kind: DirectorJourney['kind'],
    hooks: readonly Hook[],
    packet: Packet,
    server?: BalancedServer,
  ) => journeys.push({ kind, service, server, hooks, packet })
  if (isTcp) add('next', inboundHooks, { ...first, states: statesOfNext(method, facts), flags: ['ack'] })
  if (family === 6) add('discovery', inboundHooks, { ...discovery, type: '135', in: links })
  // With DR, packets keep the address of the service: for the rules, only their interface differs.
  const direct = new Set(
    servers.flatMap(server => (server.method === 'DR' ? [facts.links[server.address]] : [])),
  )
  // Without net.ipv4.vs.conntrack, the tables of NAT do not see packets of IPVS.
  const forwarded = { ...request, mark: service.mark ?? 0, skipsNat: facts.conntrack !== true }
  for (const link of direct) add('forwarded', outboundHooks, { ...forwarded, out: on(link) })
  if (method === 'TUN' && servers.length > 0) {
    // The tunnel adds a header, so full packets are too large for it. IPVS tells the client (ip_vs_xmit.c).
    const [name, type] = family === 4 ? (['icmp', '3'] as const) : (['icmpv6', '2'] as const)
    add('error', ['output'], { family, protocol: name, type, mark: 0 })
  }
  for (const server of servers) {
    const toServer = { address: server.address, out: on(facts.links[server.address]) }
    if (server.method === 'TUN') {
      const outer = describeOuterPacket(family, server.address, server.tunnel)
      add('forwarded', ['output'], { ...toServer, ...outer, states: ['new'], mark: 0 }, server)
    }
    if (server.method === 'NAT') {
      add(
        'forwarded',
        outboundHooks,
        { ...forwarded, ...toServer, port: server.port || port, skipsNat: true },
        server,
      )
      const answer = { family, protocol, source: server.address, sourcePort: server.port, in: toServer.out }
      for (const about of answersThroughNat(isTcp, facts.conntrack)) {
        const packet = { ...answer, ...about, notTo: vips, mark: 0, skipsNat: true }
        add('answer', ['prerouting', 'forward'], packet, server)
      }
    }
  }
  return journeys
}

/** Lists the real servers on other hosts. IPVS forwards nothing to one on this host. */
export function listRemote(
  { servers }: BalancedService,
  { links }: Pick<DirectorFirewallFacts, 'links'>,
): BalancedServer[] {
  return servers.filter(({ address }) => links[address] !== 'lo')
}

/**
 * Returns the conntrack states that the later packets of a client may have; undefined if unknown.
 * With net.ipv4.vs.conntrack, connection tracking sees both directions of NAT, but only one of DR and TUN.
 * Without it, IPVS takes each packet before its connection is confirmed. So each is new, or invalid without tcp_loose.
 */
function statesOfNext(
  method: BalancedServer['method'],
  { conntrack, loose }: Pick<DirectorFirewallFacts, 'conntrack' | 'loose'>,
): readonly string[] | undefined {
  if (conntrack === undefined) return undefined
  if (conntrack) return [method === 'NAT' ? 'established' : 'invalid']
  if (loose === undefined) return ['new', 'invalid']
  return [loose ? 'new' : 'invalid']
}

/** Lists the packets of a health check: keepalived connects to the real server, and gets a reply. */
function followChecks(
  service: BalancedService,
  server: BalancedServer,
  links: DirectorFirewallFacts['links'],
): DirectorJourney[] {
  const { address, checked } = server
  if (checked === undefined) return []
  const family = familyOf(address)
  const link = on(links[address])
  const tcp = { family, protocol: 'tcp', mark: 0 }
  const request: Packet = { ...tcp, address, port: checked, out: link, states: ['new'], flags: ['syn'] }
  // 45000 stands for any ephemeral port of keepalived.
  const fromServer = { source: address, sourcePort: checked, port: 45_000, in: link }
  const reply: Packet = { ...tcp, ...fromServer, states: ['established'], flags: ['syn', 'ack'] }
  // ICMPv6 type 136: the neighbour advertisement of the real server.
  const advertisement: Packet = { ...discovery, type: '136', in: link }
  return [
    ...(family === 6 && links[address] !== 'lo'
      ? [{ kind: 'reply', service, server, hooks: inboundHooks, packet: advertisement } as const]
      : []),
    { kind: 'check', service, server, hooks: outboundHooks, packet: { ...request, mayBeMasked: true } },
    { kind: 'reply', service, server, hooks: inboundHooks, packet: reply },
  ]
}

/** Lists the packets that the sync daemon receives from the other director, and those that it sends there. */
export function listSyncDaemonPackets(daemon: ExpectedFacts['syncDaemon']): PacketToTrace[] {
  if (daemon === undefined) return []
  const { interface: link, group = '224.0.0.81', port = 8848 } = daemon
  const family = familyOf(group)
  const packet = {
    ...betweenDirectors,
    family,
    protocol: 'udp',
    address: group,
    port,
    place: 'multicast',
  } as const
  return [
    { hooks: inboundHooks, packet: { ...packet, in: [link] } },
    { hooks: outboundHooks, packet: { ...packet, out: [link] } },
  ]
}
