/** Traces the request of a client through the firewall rules of a real server, to find out whether and where they redirect it. */

import { familyOf, isLoopbackAddress, parseAddress } from '@lvs/host/addresses'
import {
  findTranslation,
  findUndecidedRule,
  follow,
  followMark,
  followUnlisted,
  type Packet,
  type PacketStop,
  type Ruleset,
} from '@lvs/host/firewall'
import { failure, type GapRecorder, noteGap } from '@lvs/host/probes'
import { nameChain, nameRule } from '#shared/firewall/sentences.ts'
import {
  type ForwardedService,
  interfacesOf,
  type LocalServerFacts,
  type Redirect,
  servedAddress,
} from '../../facts.ts'
import { hasAddress, isTunnel, listGlobalAddresses } from '../../interfaces/director-links.ts'

type Links = Pick<LocalServerFacts, 'interfaces' | 'facing'>

/**
 * Returns where the rules send the clients of a service; undefined if they do not redirect them.
 * `unclear`: a rule may redirect them. The result of the check then names that rule as not checked.
 * `path` says whether this host has the address, and whether another routing table makes it local.
 */
export function findRedirect(
  target: ForwardedService,
  path: { readonly isLocal: boolean; readonly hasPolicyRoute: boolean },
  ruleset: Ruleset,
  host: Links,
  probes: GapRecorder,
): Redirect | 'unclear' | undefined {
  const packet = describeRequest(target, path.isLocal, host)
  const certain = follow(ruleset, ['prerouting'], packet) ?? followUnlisted(ruleset, ['prerouting'], packet)
  if (certain?.how === 'redirected') return readDestination(certain, packet, host)
  const possible = findTranslation(ruleset, ['prerouting'], packet)
  // Without a port, the check cannot expect more than some rule for the VIP.
  const isForAll = possible?.rule?.conditions.every(({ on, not }) => on !== 'source' || not === true)
  if (possible?.how === 'redirected' && target.service === undefined && isForAll)
    return { chain: nameChain(possible) }
  // TPROXY, or a mark, may lead to a table in which the VIP is local.
  const marker = path.hasPolicyRoute
    ? (followMark(ruleset, ['prerouting'], packet) ?? findUndecidedRule(ruleset, ['prerouting'], packet))
    : undefined
  const position = possible?.how === 'redirected' ? possible : marker
  if (position === undefined) return undefined
  const rule = nameRule({ how: 'redirected', isMissing: false, ...position })
  const text = `the check cannot tell whether this rule takes all clients: ${rule}`
  noteGap('rules that redirect clients', failure('malformed', text), probes)
  return 'unclear'
}

function describeRequest(target: ForwardedService, isLocal: boolean, host: Links): Packet {
  const { method, vip = '', service } = target
  const address = servedAddress(target)
  const tunnels = interfacesOf(host).flatMap(link => (isTunnel(link) ? link.name : []))
  const links = method === 'TUN' ? tunnels : host.facing[vip]
  const protocol = service?.protocol.toLowerCase() ?? 'tcp'
  return {
    family: parseAddress(address ?? vip)?.family ?? 4,
    protocol,
    address,
    port: service?.port,
    place: isLocal ? 'local' : 'unicast',
    in: links?.length === 0 ? undefined : links,
    states: ['new'],
    flags: protocol === 'tcp' ? ['syn'] : undefined,
    mark: 0,
  }
}

/**
 * Parses the destination of a redirect: `this host`, `port 8080`, `192.0.2.21`, `:8080`, `[2001:db8::21]:8080`.
 * Of a range, only the first value is used.
 */
function readDestination(stop: PacketStop, packet: Packet, host: Links): Redirect {
  const { to = '' } = stop
  const chain = nameChain(stop)
  const all = interfacesOf(host)
  const [isRedirect, newPort] = /^(?:this host|port (\d+))/.exec(to) ?? []
  if (isRedirect !== undefined) {
    // REDIRECT takes the first address of the interface on which the packet has arrived.
    const [link, ...others] = all.filter(({ name }) => packet.in?.includes(name))
    const own = link === undefined || others.length > 0 ? [] : listGlobalAddresses(link)
    const address = own.find(each => familyOf(each) === packet.family)
    return { chain, address, port: newPort === undefined ? packet.port : Number(newPort) }
  }
  const [, six, four, port = packet.port] =
    /^(?:\[(.+)\]|([\d.]*)(?:-[\d.]+)?)(?::(\d+)(?:-\d+)?)?$/.exec(to) ?? []
  const named = six ?? four ?? to
  const address = named === '' ? packet.address : parseAddress(named)?.text
  const isOwn =
    address === undefined || isLoopbackAddress(address) || all.some(link => hasAddress(link, address))
  return {
    chain,
    address,
    port: port === undefined ? port : Number(port),
    ...(!isOwn && { isElsewhere: true }),
  }
}
