/**
 * Judges the network settings in which a standby differs from the VIP owner.
 * A test request only proves the network of the owner, and that proof holds for a standby with the same settings.
 */

import { addressesOf, familyOf } from '@lvs/host/addresses'
import type { SettingKind } from '@lvs/host/data'
import { fix, inspect } from '@lvs/host/findings'
import { overlaps, readAddressRange } from '@lvs/host/firewall'
import { findScript } from '@lvs/host/keepalived-conf'
import { findDevice, isServing, poolsOf, type SimulatedServer, translateKey } from '@lvs/host/simulation'
import { writeCommandLine } from '#load/options/command-line.ts'
import type { Cluster } from '#model/cluster.ts'
import type { Service } from '#model/parts.ts'
import { allowsMore } from '#model/settings/effect.ts'
import { describeDifference } from '#model/settings/sentences.ts'
import type { ClusterSettings } from '#model/settings/settings.ts'
import type { SectionDifference } from '#wire/settings/pack.ts'
import { findSimulated } from '../moves.ts'
import { makeUnknownHop } from './evidence.ts'
import { type Hop, type HopContext, yes } from './hop.ts'

const ofNetwork: readonly SettingKind[] = ['link', 'address', 'route', 'sysctl', 'filter']

/** Caches the differences, because each service of each simulated failure needs them. */
const knownDifferences = new WeakMap<ClusterSettings, Map<string, readonly SectionDifference[]>>()

/** Returns the differences in interfaces, addresses, routes, sysctls and firewall rules. */
export function compareNetworks(
  { settings }: Cluster,
  vipOwner: string,
  host: string,
): readonly SectionDifference[] {
  return knownDifferences
    .getOrInsertComputed(settings, () => new Map())
    .getOrInsertComputed(
      `${vipOwner} ${host}`,
      () => settings.compare(settings.of(vipOwner, ofNetwork), settings.of(host, ofNetwork)).differences,
    )
}

/**
 * Returns no or unknown if a network setting of the director that takes over differs in a way that may stop this service.
 * `director` gets the clients, `from` had them, and `isProven` says that a test request has passed `director`.
 * Returns yes if the service does not move or has no clients, or if one of the two directors has not sent its settings.
 */
export function checkNetwork(context: HopContext): Hop {
  const { cluster, service, director, from } = context
  const { name: host } = director
  const [holder = host] = from
  // A firewall mark may have no known VIP. The first one of the cluster then stands in for it.
  const vip: string | undefined = context.vip ?? cluster.vips[0]?.address
  if (service === undefined || service.isUnused || vip === undefined || from.includes(host)) return yes
  // After a restart, the VIP returns to the director that has it now.
  if (context.isProven || cluster.findVip(vip).holders.includes(host)) return yes
  if (![holder, host].every(each => cluster.settings.hasSent(each))) return yes
  const differences: readonly SectionDifference[] = compareNetworks(cluster, holder, host)
  if (differences.length === 0) return yes
  const path: PathRequirements = describePath(context, service, vip)
  const found = differences.flatMap(difference => {
    const effect: Effect | undefined = findEffect(difference, path)
    return effect === undefined ? [] : { difference, effect }
  })
  const worst = found.find(({ effect }) => effect.is === 'stops') ?? found[0]
  if (worst === undefined) return yes
  const { difference, effect } = worst
  const because: string = describeDifference(difference, holder, host, cluster.ended)
  const isScripted: boolean = difference.kind !== 'link' && findScript(director.model.instances) !== undefined
  const diff: string = writeCommandLine('diff', cluster.naming)
  // The setting of the VIP owner may be the wrong one, although it answers the test request.
  const compare = inspect('Find the wrong setting', diff)
  const reason = { id: 'network differs', host, because } as const
  // Only a failover shows whether a script changes this setting, so a tested one ends the concern.
  const ofScript =
    isScripted &&
    ({
      id: 'network by script',
      because: `${because}. A notify script may change that`,
      isUntestable: true,
    } as const)
  if (effect.is === 'stops') {
    const describe = (names: string): string => `${host} takes over, but cannot serve ${effect.whom} ${names}`
    const actions = [fix(`Correct this setting on ${host}, also in the files for its next boot`)]
    return { is: 'no', reason: { ...reason, ...ofScript, actions, describe } }
  }
  const describe = (names: string): string => `it is unknown whether ${host} serves all clients of ${names}`
  const actions = isScripted ? [] : [compare]
  return { is: 'unknown', reason: { ...reason, ...ofScript, actions, describe, isUntestable: true } }
}

/**
 * Returns a doubt if the standby uses another forwarding method than the VIP owner.
 * A health check goes to the own address of a real server, so it passes with any method.
 */
export function checkMethod({ cluster, service, director, after, from, isProven }: HopContext): Hop {
  const { name: host } = director
  const vipOwner = findSimulated(cluster.situation, from[0] ?? '')
  // With a new file, the prediction of the reload judges the method: it queries the real servers.
  const hasNewFile: boolean =
    after.model !== director.model || vipOwner?.model !== cluster.findDirector(from[0])?.model
  if (service === undefined || vipOwner === undefined || from.includes(host) || isProven || hasNewFile)
    return yes
  const methodsOfOwner = new Map(
    poolsOf(vipOwner)
      .get(service.key)
      ?.members.map(({ address, real }) => [address, real?.method]),
  )
  const differingServer: SimulatedServer | undefined = poolsOf(after)
    .get(translateKey(service.key, after, cluster.situation))
    ?.members.filter(isServing)
    .find(({ address, real }) => real && real.method !== (methodsOfOwner.get(address) ?? real.method))
  if (differingServer === undefined) return yes
  const because: string = `${host} forwards to ${differingServer.address} with ${differingServer.real?.method}, but ${vipOwner.name} with ${methodsOfOwner.get(differingServer.address)}. No health check tests that`
  return makeUnknownHop(host, 'method differs', because, {
    actions: [fix('Use the same lb_kind on all directors')],
  })
}

/** Returns what a service needs from the director that takes over. A service without a scheduler is a program on the director. */
function describePath(
  { cluster: { settings }, director }: HopContext,
  service: Service,
  vip: string,
): PathRequirements {
  const { name: host, model, addresses } = director
  const servers: string[] = addressesOf(service.servers)
  const methods = new Set(service.servers.map(({ method }) => method))
  const kind = service.scheduler === undefined ? 'program' : methods.has('NAT') ? 'NAT' : 'direct'
  const ofVip = model.instances.flatMap(instance =>
    instance.vips.flatMap(each => (each.address === vip && findDevice(instance, each)) || []),
  )
  const ofServers: string[] = servers.flatMap(server => settings.findOwnSubnet(host, server)?.device ?? [])
  const filtersSenders: boolean = settings
    .list(host, 'sysctl')
    .some(
      ({ name, value }) =>
        value !== '0' && ['all', ...ofVip].some(each => name.endsWith(`.${each}.rp_filter`)),
    )
  const isMarked: boolean = service.key.startsWith('FWM')
  const isServer: boolean = servers.some(server => addresses.includes(server))
  return {
    vip,
    servers,
    kind,
    isServer,
    isMarked,
    ports: service.port && !isMarked ? [service.port, ...service.servers.map(({ port }) => port)] : [],
    devices: [...ofVip, ...ofServers],
    needsRoute: kind !== 'direct' || methods.has('TUN') || filtersSenders || isServer,
    hasDefaultRoute: settings
      .list(host, 'route')
      .some(
        ({ name, value }) =>
          name === 'route default' &&
          (hidesFamily(name, value) || value.includes(':') === (familyOf(vip) === 6)),
      ),
  }
}

/** What the packets of one service need from a director. */
interface PathRequirements {
  readonly vip: string
  readonly servers: readonly string[]
  /** The ports of the service and of its servers. An empty list stands for all. */
  readonly ports: readonly number[]
  /** The interfaces of the VIP and of the servers, on the standby. */
  readonly devices: readonly string[]
  /** `program`: the director responds itself. `direct`: the responses bypass it, as with DR and TUN. */
  readonly kind: 'program' | 'NAT' | 'direct'
  /** True if the director needs a route to the clients: for responses, for rp_filter, or to report the MTU of a tunnel. */
  readonly needsRoute: boolean
  readonly hasDefaultRoute: boolean
  /** True if a firewall mark selects the clients. */
  readonly isMarked: boolean
  /** True if the director is also a real server. */
  readonly isServer: boolean
}

/** What a differing setting does to clients. `stops`: the kernel cannot serve them. `may stop`: only a failover shows that. */
type Effect =
  | { readonly is: 'stops'; readonly whom: 'large requests to' | 'remote clients of' | 'the clients of' }
  | { readonly is: 'may stop' }

const mayStop: Effect = { is: 'may stop' }
const stopsAll: Effect = { is: 'stops', whom: 'the clients of' }

/**
 * Returns the effect of a differing setting, or undefined if it is not on the path of the clients.
 * `before` is the value of the VIP owner, and `after` that of the standby.
 */
function findEffect(difference: SectionDifference, path: PathRequirements): Effect | undefined {
  switch (difference.kind) {
    case 'link':
      return judgeLink(difference, path)
    case 'route':
      return judgeRoute(difference, path)
    case 'sysctl':
      return judgeSysctl(difference, path)
    case 'filter':
      return !allowsMore(difference) && mayMatch(difference, path) ? mayStop : undefined
    default:
      return undefined
  }
}

const usualMtu: number = 1500

/** Judges a setting of an interface, whose name is in `within`. Only ARP that is off and a lower MTU count. */
function judgeLink(
  { name, within, before, after }: SectionDifference,
  path: PathRequirements,
): Effect | undefined {
  if (!path.devices.includes(within[0] ?? '')) return undefined
  if (name === 'ARP' && after === 'off') return stopsAll
  // A program announces its own MTU to each client. Behind IPVS, the real server announces another one.
  if (name !== 'MTU' || path.kind === 'program' || !(Number(after) < Number(before))) return undefined
  return Number(after) < usualMtu ? { is: 'stops', whom: 'large requests to' } : mayStop
}

const deadEnd: RegExp = /\b(?:blackhole|unreachable|prohibit)\b|^dev lo\b/

/** True for a default route that may be of either family. One of IPv6 without `via` always has a metric, and no scope. */
function hidesFamily(name: string, route = ''): boolean {
  return name === 'route default' && /^(?:\w+ )?dev \S+ (?:table \S+ )?metric /.test(route)
}

/** Removes the options of a route that do not change its next hop. */
function withoutTuning(route: string | undefined): string | undefined {
  return route?.replace(/ (?:(?:metric|src|init[cr]wnd) \S+|onlink)/g, '')
}

/**
 * Judges a route, a routing rule or a permanent neighbour. Examples of `name` and value: `route default` and `via 192.0.2.1`,
 * `routing rule` and `100: from 192.0.2.10 blackhole`, `permanent neighbour 192.0.2.1` and `dev eth0 lladdr …`.
 */
function judgeRoute(difference: SectionDifference, path: PathRequirements): Effect | undefined {
  const { name, before, after } = difference
  // Without the priority of a rule and without a MAC address, a colon only occurs in an IPv6 address.
  const line: string = `${name} ${(after ?? before ?? '').replace(/^\d+: |lladdr \S+/, '')}`
  const isUnclear: boolean = hidesFamily(name, before) || hidesFamily(name, after)
  const isOtherFamily: boolean = !isUnclear && /:|IPv6/.test(line) !== (familyOf(path.vip) === 6)
  if (withoutTuning(before) === withoutTuning(after) || isOtherFamily) return undefined
  // The standby only lacks an obstacle, or an entry that ARP replaces.
  if (after === undefined && (deadEnd.test(before ?? '') || name.startsWith('permanent '))) return undefined
  const [, target] = /(?:^route|neighbour| to) ([\da-f]*[.:]\S+)/.exec(line) ?? []
  const [, sender] = / from ([\da-f]*[.:]\S+)/.exec(line) ?? []
  // A route to the VIP has no effect, because the local routing table comes first.
  if (target === path.vip) return undefined
  if (includesAny(target, path.servers)) return mayStop
  // The setting does not lead to the servers, so from here on it only matters for the path to the clients.
  if (!path.needsRoute) return undefined
  if (path.kind === 'direct' || isUnclear) return mayStop
  if (name === 'route default' && !path.hasDefaultRoute) return { is: 'stops', whom: 'remote clients of' }
  if (
    // A rule that discards all packets from the VIP, without a further condition.
    !target &&
    includesAny(sender, [path.vip]) &&
    /^\d+: from \S+ \w+$/.test(after ?? '') &&
    deadEnd.test(line)
  )
    return stopsAll
  return mayStop
}

/** Judges a sysctl. One for the other address family, or for an interface that is not on the path, has no effect. */
function judgeSysctl(difference: SectionDifference, path: PathRequirements): Effect | undefined {
  const { name, before, after } = difference
  const [, device = 'all'] = /\.(?:conf|neigh)\.(.+)\.\w+$/.exec(name) ?? []
  const isOtherFamily: boolean =
    name.startsWith(familyOf(path.vip) === 4 ? 'net.ipv6.' : 'net.ipv4.conf.') ||
    (familyOf(path.vip) === 6 && name.endsWith('.ip_forward'))
  if (isOtherFamily || (device !== 'all' && !path.devices.includes(device))) return undefined
  if (/forward(?:ing)?$/.test(name)) return path.kind === 'NAT' && after === '0' ? mayStop : undefined
  // arp_ignore 8 answers no ARP request at all, and 2 only those from the same subnet.
  if (name.endsWith('.arp_ignore')) return after === '8' ? stopsAll : after === '2' ? mayStop : undefined
  if (/\.a?rp_filter$/.test(name)) return after === '0' ? undefined : mayStop
  // Only the sockets of a program use these settings. The agent reports whether it can listen.
  if (
    /\.(?:core\.|tcp_|udp_|ip_local_|ip_default_ttl)/.test(name) &&
    path.kind !== 'program' &&
    !path.isServer
  )
    return undefined
  // Of the others, only these count: a limit of at most 1 % of the owner's, fewer ARP tries, a lower TTL, and four by name.
  // Of a value with several numbers, such as tcp_rmem, the last one is compared.
  const ratio: number = Number(after?.split(' ').at(-1)) / Number(before?.split(' ').at(-1))
  const isTiny: boolean =
    ratio <= 0.01 && /(?:max|limit|size|mem|lowat|established)$/.test(name) && !name.endsWith('ratelimit')
  const isLower: boolean = ratio < 1 && /mcast_solicit$|default_ttl$/.test(name)
  return isTiny || isLower || /app_solicit|port_range|disable_ipv6|vs\.conntrack/.test(name)
    ? mayStop
    : undefined
}

/**
 * True if a differing firewall rule may apply to the service. `name` has its table and chain, `before` and `after` its text.
 * The agent traces only one packet through the firewall, so a rule may still stop other clients, other sizes, or the responses.
 */
function mayMatch(
  { name, before, after }: SectionDifference,
  { vip, ports, kind, isMarked }: PathRequirements,
): boolean {
  if (name.startsWith(familyOf(vip) === 4 ? 'ip6tables' : 'iptables')) return false
  // The FORWARD chain only counts for NAT, where the director routes the responses.
  if (/ forward /i.test(name) && kind !== 'NAT') return false
  return [before, after].some(rule => {
    // Each director may have its own mark, and its agent tests that the clients get it.
    if (rule === undefined || (isMarked && rule.includes('-j MARK'))) return false
    // A negated match may apply to anything.
    if (rule.includes('!')) return true
    const named: string[] = rule.match(/(?<=[ds]port )\d+(?= |$)/g) ?? []
    const isOtherPort: boolean =
      named.length > 0 && ports.length > 0 && !named.some(port => ports.includes(Number(port)))
    return !isOtherPort && !/(?:-p|protocol) (?:vrrp|112|ah|igmp)\b/.test(rule)
  })
}

function includesAny(network: string | undefined, addresses: readonly string[]): boolean {
  return (
    network !== undefined &&
    addresses.some(address => overlaps(readAddressRange(network), readAddressRange(address)))
  )
}
