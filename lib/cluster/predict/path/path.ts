/** Whether a setting in which the standby differs from the holder is on the path of the clients of a service. */

import { familyOf } from '@lvs/checks/core'
import { spanOf } from '@lvs/checks/parsers'
import { findSeverity } from '#model/settings/effect.ts'
import { overlaps } from '#parsers/span.ts'
import type { SectionDifference } from '#wire/settings/pack.ts'

/** A Path is what the packets of one service need from a director. */
export interface Path {
  readonly vip: string
  readonly servers: readonly string[]
  /** Those of the service and of its servers. None stands for all. */
  readonly ports: readonly number[]
  /** The interfaces of the VIP and of the servers, on the standby. */
  readonly devices: readonly string[]
  /** `program`: the director answers itself. `direct`: the answers bypass it, as with DR and TUN. */
  readonly kind: 'program' | 'NAT' | 'direct'
  /** The director needs a route to the clients: for answers, for rp_filter, or to report the MTU of a tunnel. */
  readonly needsRoute: boolean
  readonly hasDefaultRoute: boolean
  /** A firewall mark selects its clients. */
  readonly isMarked: boolean
  /** The director is also a real server. */
  readonly isServer: boolean
}

/** `stops`: the kernel cannot serve these clients. `may stop`: only a failover shows that. */
export type Effect =
  | { readonly is: 'stops'; readonly whom: 'large requests to' | 'remote clients of' | 'the clients of' }
  | { readonly is: 'may stop' }

const mayStop: Effect = { is: 'may stop' }
const stopsAll: Effect = { is: 'stops', whom: 'the clients of' }

/** @param difference `before` is the value of the holder, and `after` that of the standby */
export function findEffect(difference: SectionDifference, path: Path): Effect | undefined {
  switch (difference.kind) {
    case 'link':
      return judgeLink(difference, path)
    case 'route':
      return judgeRoute(difference, path)
    case 'sysctl':
      return judgeSysctl(difference, path)
    case 'filter':
      return findSeverity(difference) !== 'mild' && mayMatch(difference, path) ? mayStop : undefined
    default:
      return undefined
  }
}

const usualMtu: number = 1500

function judgeLink({ name, within, before, after }: SectionDifference, path: Path): Effect | undefined {
  if (!path.devices.includes(within[0] ?? '')) return undefined
  if (name === 'ARP' && after === 'off') return stopsAll
  // A program announces its own MTU to each client. Behind IPVS, the real server announces another one.
  if (name !== 'MTU' || path.kind === 'program' || !(Number(after) < Number(before))) return undefined
  return Number(after) < usualMtu ? { is: 'stops', whom: 'large requests to' } : mayStop
}

const deadEnd: RegExp = /\b(?:blackhole|unreachable|prohibit)\b|^dev lo\b/

/** These options of a route keep its next hop. */
function withoutTuning(route: string | undefined): string | undefined {
  return route?.replace(/ (?:(?:metric|src|init[cr]wnd) \S+|onlink)/g, '')
}

function judgeRoute(difference: SectionDifference, path: Path): Effect | undefined {
  const { name, before, after } = difference
  const route: string = `${name} ${(after ?? before ?? '').replace(/^\d+: |lladdr \S+/, '')}`
  if (withoutTuning(before) === withoutTuning(after) || /:|IPv6/.test(route) !== (familyOf(path.vip) === 6))
    return undefined
  // The standby only lacks an obstacle, or an entry that ARP replaces.
  if (after === undefined && (deadEnd.test(before ?? '') || name.startsWith('permanent '))) return undefined
  const [, target] = /(?:^route|neighbour| to) ([\da-f]*[.:]\S+)/.exec(route) ?? []
  const [, sender] = / from ([\da-f]*[.:]\S+)/.exec(route) ?? []
  // The local table comes first.
  if (target === path.vip) return undefined
  if (includesAny(target, path.servers)) return mayStop
  if (!path.needsRoute) return undefined
  if (path.kind === 'direct') return mayStop
  if (name === 'route default' && !path.hasDefaultRoute) return { is: 'stops', whom: 'remote clients of' }
  if (
    !target &&
    includesAny(sender, [path.vip]) &&
    /^\d+: from \S+ \w+$/.test(after ?? '') &&
    deadEnd.test(route)
  )
    return stopsAll
  return mayStop
}

function judgeSysctl(difference: SectionDifference, path: Path): Effect | undefined {
  const { name, after } = difference
  const [, device = 'all'] = /\.(?:conf|neigh)\.(.+)\.\w+$/.exec(name) ?? []
  const isOtherFamily: boolean =
    name.startsWith(familyOf(path.vip) === 4 ? 'net.ipv6.' : 'net.ipv4.conf.') ||
    (familyOf(path.vip) === 6 && name.endsWith('.ip_forward'))
  if (isOtherFamily || (device !== 'all' && !path.devices.includes(device))) return undefined
  if (/forward(?:ing)?$/.test(name)) return path.kind === 'NAT' && after === '0' ? mayStop : undefined
  if (name.endsWith('.arp_ignore')) return after === '8' ? stopsAll : after === '2' ? mayStop : undefined
  if (/\.a?rp_filter$/.test(name)) return after === '0' ? undefined : mayStop
  // Only the sockets of a program use these settings. The agent reports whether it can listen.
  if (
    /\.(?:core\.|tcp_|udp_|ip_local_|ip_default_ttl)/.test(name) &&
    path.kind !== 'program' &&
    !path.isServer
  )
    return undefined
  return findSeverity(difference) === 'drastic' && !name.endsWith('nonlocal_bind') ? mayStop : undefined
}

/** The agent follows one packet through the filter. A rule may still stop other clients, other sizes, or the answers. */
function mayMatch({ name, before, after }: SectionDifference, { vip, ports, kind, isMarked }: Path): boolean {
  if (name.startsWith(familyOf(vip) === 4 ? 'ip6tables' : 'iptables')) return false
  if (/ forward /i.test(name) && kind !== 'NAT') return false
  return [before, after].some(rule => {
    // Each director may have its own mark, and its agent tests that the clients get it.
    if (rule === undefined || (isMarked && rule.includes('-j MARK'))) return false
    if (rule.includes('!')) return true
    const [, port] = /[ds]port (\d+)(?: |$)/.exec(rule) ?? []
    const isOtherPort: boolean = port !== undefined && ports.length > 0 && !ports.includes(Number(port))
    return !isOtherPort && !/(?:-p|protocol) (?:vrrp|112|ah|igmp)\b/.test(rule)
  })
}

function includesAny(network: string | undefined, addresses: readonly string[]): boolean {
  return network !== undefined && addresses.some(each => overlaps(spanOf(network), spanOf(each)))
}
