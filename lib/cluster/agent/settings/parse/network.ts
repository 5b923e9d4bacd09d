/** Converts the output of ip and tc into settings that can be compared. Skips whatever comes and goes by itself. */

import { formatEndpoint } from '@lvs/host/addresses'
import { type Fields, isObject, objectsIn, type Setting, textIn, textsIn } from '@lvs/host/data'
import { type AddressRange, overlaps, readAddressRange } from '@lvs/host/firewall'
import type { Socket } from '@lvs/host/network'
import { uniq } from 'es-toolkit/array'

/** Matches the names of the interfaces that come and go with a container, a virtual machine or a dial-in. */
export const transientInterface: RegExp =
  /^(?:(?:veth|cali|lxc|br-)[\da-f]{7,}|(?:vnet|tap|ppp)\d.*|kube-ipvs0)$/

/** The keys of a VLAN, a bond or a tunnel that are settings. The other keys of ip include timers and states. */
const details: readonly string[] = [
  'id',
  'mode',
  'proto',
  'local',
  'remote',
  'ttl',
  'miimon',
  'xmit_hash_policy',
]

/**
 * Returns the settings of each interface.
 * `links` comes from `ip -j -d address show`, and `queues` is the output of `tc qdisc show`, if it is known.
 */
export function listLinkSettings(links: readonly Fields[], queues: string | undefined): Setting[] {
  const disciplines = Map.groupBy(
    (queues ?? '').matchAll(/^qdisc (\w+) (\w+): dev (\S+) (?:root|parent \S+)(?: refcnt \d+)?(.{0,200})/gm),
    ([, , , device]) => device,
  )
  return links.map(link => {
    const name: string = textIn(link.ifname) ?? ''
    const flags: readonly string[] = textsIn(link.flags)
    const data: Fields =
      isObject(link.linkinfo) && isObject(link.linkinfo.info_data) ? link.linkinfo.info_data : {}
    // The kernel's own disciplines have the handle 0.
    const chosen: string[] = (disciplines.get(name) ?? []).flatMap(([, kind, handle, , rest = '']) =>
      handle === '0' ? [] : `${kind}${rest.replace(/ (?:seed|direct_packets_stat) \d+/g, '')}`.trim(),
    )
    const values: Fields = {
      state: flags.includes('UP') ? 'up' : 'down',
      MTU: link.mtu,
      ARP: flags.includes('NOARP') ? 'off' : 'on',
      multicast: flags.includes('MULTICAST') ? 'on' : 'off',
      master: link.master,
      txqueuelen: link.txqlen,
      gso_max_size: link.gso_max_size,
      'MAC address': link.link_type === 'ether' ? link.address : undefined,
      qdisc: queues === undefined ? undefined : chosen.join(', ') || 'the default',
      ...Object.fromEntries(details.map(key => [key, data[key]])),
    }
    // `isOwn`: each host has its own value. `isOptional`: its absence proves nothing.
    const block = Object.entries(values).flatMap(([key, value]): Setting | [] =>
      typeof value === 'string' || typeof value === 'number'
        ? { name: key, value: `${value}`, isOwn: key === 'MAC address', isOptional: key === 'qdisc' }
        : [],
    )
    return { name: 'interface', value: name, label: name, block }
  })
}

export function listAddressSettings(links: readonly Fields[]): Setting[] {
  return links.flatMap(({ ifname, addr_info }) =>
    objectsIn(addr_info).flatMap(({ local, prefixlen, temporary }): Setting | [] =>
      typeof local !== 'string' || typeof prefixlen !== 'number' || temporary || local.startsWith('fe80:')
        ? []
        : {
            name: 'address',
            value: `${local}/${prefixlen} on ${textIn(ifname)}`,
            label: local,
            isItem: true,
          },
    ),
  )
}

/**
 * Matches the routes and rules of daemons. keepalived moves its own with the VIPs, and routing daemons follow their peers.
 * 18 and 112 are the numbers that keepalived uses, which ip prints if it has no name for them.
 */
const ofDaemon: RegExp = / proto (?:keepalived|18|112|bgp|bird|zebra|ospf|isis|rip|babel|redirect)\b/

/**
 * Parses the output of `ip route show table all`.
 * `networks` are those of this host: a route that drops the packets for one address outside them is a ban, and is skipped.
 */
export function parseRouteSettings(text: string, networks: readonly string[]): Setting[] {
  const near: AddressRange[] = networks.map(readAddressRange)
  return splitLines(text.replaceAll('\n\t', ' ')).flatMap((line): Setting | [] => {
    // The kernel adds these routes by itself, for each address and each interface.
    const followsAddress: boolean = / table local .*proto kernel|^fe80::/.test(line)
    const [, dropped] = /^(?:blackhole|unreachable|prohibit) ([\da-f.:]+)(?: |$)/.exec(line) ?? []
    const isBan: boolean =
      dropped !== undefined && !near.some(range => overlaps(range, readAddressRange(dropped)))
    if (followsAddress || isBan || ofDaemon.test(line) || isOfTransientInterface(line)) return []
    const steady: string = line.replace(
      / (?:expires \S+|linkdown|dead|pref medium|rt_\w+|proto \w+|nhid \d+)/g,
      '',
    )
    const [, type = '', target, rest = ''] = /^((?!default )[a-z]+ )?(\S+) ?(.*)/.exec(steady) ?? []
    return { name: `route ${target}`, value: (type + rest).trim() }
  })
}

/** Parses the output of `ip rule`. */
export function parseRuleSettings(text: string, name: string): Setting[] {
  return splitLines(text).flatMap(line => (ofDaemon.test(line) ? [] : { name, value: line, isItem: true }))
}

/** Parses the output of `ip neigh show nud permanent`. */
export function parseNeighbourSettings(text: string): Setting[] {
  return splitLines(text).flatMap(line => {
    const [address, ...rest] = line.replace(' PERMANENT', '').split(' ')
    return isOfTransientInterface(line)
      ? []
      : { name: `permanent neighbour ${address}`, value: rest.join(' ') }
  })
}

function splitLines(text: string): string[] {
  return text.split('\n').flatMap(line => line.slice(0, 500).trim().replace(/\s+/g, ' ') || [])
}

function isOfTransientInterface(line: string): boolean {
  return transientInterface.test(/ dev (\S+)/.exec(line)?.[1] ?? '')
}

/** The first port that the kernel assigns at random. */
const firstRandomPort: number = 32_768
/**
 * The highest UDP port that counts as a listener.
 * Each socket that sends datagrams seems to listen, and resolvers choose any port above this one.
 */
const lastUdpPort: number = 1_023

export function listListenerSettings(sockets: readonly Socket[]): Setting[] {
  const values: string[] = sockets.flatMap(({ protocol, address, port }) =>
    port >= firstRandomPort || (protocol === 'UDP' && port > lastUdpPort) || address.startsWith('fe80:')
      ? []
      : `${protocol} ${formatEndpoint(address, port)}`,
  )
  return uniq(values)
    .sort()
    .map(value => ({ name: 'listener', value, isItem: true }))
}
