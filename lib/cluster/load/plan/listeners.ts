/** Finds the ports of VIPs that programs on the directors serve, from their listening sockets. */

import { familyOf, formatEndpoint, isLoopbackAddress } from '@lvs/host/addresses'
import { isWildcard } from '@lvs/host/network'
import { uniq } from 'es-toolkit/array'

/** A TCP socket of a director. */
interface Listener {
  readonly address: string
  readonly port: number
}

/** A port of a VIP at which a program on the directors may answer. */
export interface LocalPort {
  readonly vip: string
  readonly port: number
  /** True if the program listens on the VIP itself, not on all addresses. */
  readonly isBound: boolean
}

/**
 * Services of a host itself: ssh, rpcbind, BGP, SNMP, CUPS, pcsd, etcd, Munin, LLMNR, Icinga 2, NRPE, Checkmk, Cockpit, exporters
 * for Prometheus, Webmin, Zabbix, kubelet, kube-proxy and Netdata.
 */
const hostPorts: ReadonlySet<number> = new Set([
  22, 111, 179, 199, 631, 2224, 2379, 2380, 4949, 5355, 5665, 5666, 6556, 9090, 9100, 9101, 9165, 10000,
  10050, 10250, 10256, 19999,
])
/** The first port that the kernel chooses itself, for example for rpc.statd. Such ports change with each start. */
const firstEphemeral: number = 32_768

/**
 * Lists the ports at which the directors themselves may serve a VIP.
 * `balanced` holds the VIPs with virtual servers: a program on all addresses is not meant for them.
 */
export function listLocalPorts(
  vips: readonly string[],
  balanced: ReadonlySet<string>,
  listeners: readonly Listener[],
): LocalPort[] {
  const byAddress = Map.groupBy(listeners, ({ address }) => address)
  const portsAt = (...addresses: string[]): Set<number> =>
    new Set(addresses.flatMap(address => byAddress.get(address) ?? []).map(({ port }) => port))
  // A socket on :: usually accepts IPv4 too.
  const everywhere = { 4: portsAt('0.0.0.0', '::'), 6: portsAt('::') }
  return vips.flatMap(vip => {
    const bound: Set<number> = portsAt(vip)
    const others: number[] = balanced.has(vip) ? [] : [...everywhere[familyOf(vip)]].filter(mayServeClients)
    return uniq([...bound, ...others])
      .toSorted((one, other) => one - other)
      .map(port => ({ vip, port, isBound: bound.has(port) }))
  })
}

function mayServeClients(port: number): boolean {
  return !hostPorts.has(port) && port < firstEphemeral
}

/**
 * Lists the services that certainly belong to a VIP, each as `192.0.2.10:80`: a program listens on the VIP, and on no other
 * single address. A name server (port 53) or a program that binds each address opens a socket on any VIP, so that proves nothing.
 * The ports in `proxied` also count for a socket on all addresses, because a proxy leads them to backends.
 */
export function listBoundServices(
  vips: readonly string[],
  listeners: readonly Listener[],
  proxied: readonly number[] = [],
): string[] {
  const isOwn = ({ address }: Listener): boolean =>
    !vips.includes(address) && !isWildcard({ address }) && !isLoopbackAddress(address)
  const unsure: ReadonlySet<number> = new Set([53, ...listeners.filter(isOwn).map(({ port }) => port)])
  return listLocalPorts(vips, new Set(), listeners).flatMap(({ vip, port, isBound }) =>
    (isBound ? mayServeClients(port) && !unsure.has(port) : proxied.includes(port))
      ? formatEndpoint(vip, port)
      : [],
  )
}
