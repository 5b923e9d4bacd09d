import type { Host } from './hosts/host.ts'
import { namespaces } from './hosts/namespaces.ts'
import { makeHosts } from './hosts/network.ts'
import type { HostPlan } from './hosts/wiring.ts'

/**
 * One Ethernet segment with the hosts of a cluster. Each scene makes its own, and several can exist at the same time.
 * @example await using lan = await makeLan()
 */
export interface Lan extends AsyncDisposable {
  /** The directors. */
  readonly d1: Host
  readonly d2: Host
  /** A real server for direct routing: the VIPs are on lo, and it does not answer ARP for them. */
  readonly r1: Host
  /** An unknown host. */
  readonly x: Host
  /** The monitoring host. */
  readonly m: Host
}

export type HostName = 'd1' | 'd2' | 'r1' | 'x' | 'm'
export type Family = 4 | 6

/** The MAC and IP addresses of each host. The networks are 192.0.2.0/24 and 2001:db8::/64. */
export const hosts: Readonly<Record<HostName, { mac: string; 4: string; 6: string }>> = {
  d1: { mac: '00:00:5e:00:53:d1', 4: '192.0.2.2', 6: '2001:db8::2' },
  d2: { mac: '00:00:5e:00:53:d2', 4: '192.0.2.3', 6: '2001:db8::3' },
  r1: { mac: '00:00:5e:00:53:11', 4: '192.0.2.21', 6: '2001:db8::21' },
  x: { mac: '00:00:5e:00:53:99', 4: '192.0.2.66', 6: '2001:db8::66' },
  m: { mac: '00:00:5e:00:53:01', 4: '192.0.2.100', 6: '2001:db8::100' },
}

/** The VIP of each family, and a second one for tests that need several. */
export const vips = { 4: '192.0.2.10', 6: '2001:db8::10' } as const
export const secondVips = { 4: '192.0.2.11', 6: '2001:db8::11' } as const

export function makeLan(): Promise<Lan> {
  const plug = (name: HostName): HostPlan => {
    const { mac, 4: ipv4, 6: ipv6 } = hosts[name]
    return { links: [{ mac, addresses: [`${ipv4}/24`, `${ipv6}/64`] }] }
  }
  const r1: HostPlan = {
    ...plug('r1'),
    sysctls: ['net.ipv4.conf.all.arp_ignore=1', 'net.ipv4.conf.all.arp_announce=2'],
    ip: [`address add ${vips[4]}/32 dev lo`, `address add ${vips[6]}/128 dev lo nodad`],
  }
  return makeHosts(namespaces, { d1: plug('d1'), d2: plug('d2'), r1, x: plug('x'), m: plug('m') })
}

/** Lays a cable between two hosts. Both get a new interface with this name. */
export async function connect(one: Host, other: Host, name: string): Promise<void> {
  const words = ['link', 'add', 'name', name, 'type', 'veth', 'peer', 'name', name, 'netns', `${other.pid}`]
  const { exitCode, stderr } = await one.run(['ip', ...words], {
    inside: ['nsenter', '--target', String(one.pid), '--net', '--'],
  })
  if (exitCode !== 0) throw new Error(stderr)
}

/** True if an address is on an interface of a host. */
export async function isBound(host: Host, address: string): Promise<boolean> {
  const listed = JSON.parse(await host.shell('ip -json address show')) as {
    addr_info: { local?: string }[]
  }[]
  return listed.some(({ addr_info }) => addr_info.some(({ local }) => local === address))
}

/** The MACs that answer for an address if a host asks. Scenes use them to verify a fault without our checks. */
export async function answersFor(host: Host, address: string): Promise<string[]> {
  const family = address.includes(':') ? 6 : 4
  const { stdout } = await host.run(
    family === 4
      ? ['arping', '-b', '-w', '1', '-I', 'eth0', address]
      : ['ndisc6', '-m', '-r', '1', '-w', '300', address, 'eth0'],
  )
  const found = stdout.match(/\b(?:[0-9a-f]{2}:){5}[0-9a-f]{2}\b/gi) ?? []
  return [...new Set(found.map(mac => mac.toLowerCase()))].sort()
}

/** The same for both VIPs at once. */
export async function answersForBoth(host: Host): Promise<Record<Family, string[]>> {
  const [ipv4, ipv6] = await Promise.all([answersFor(host, vips[4]), answersFor(host, vips[6])])
  return { 4: ipv4, 6: ipv6 }
}

/** Drops VRRP between the directors, like a firewall that does not allow protocol 112. */
export async function dropVrrp(...directors: readonly Host[]): Promise<void> {
  const chain = 'add chain inet wall input { type filter hook input priority 0; }'
  const rules = `add table inet wall; ${chain}; add rule inet wall input meta l4proto 112 drop`
  await Promise.all(directors.map(host => host.shell(`nft '${rules}'`)))
}

/** Allows VRRP again. */
export async function passVrrp(...directors: readonly Host[]): Promise<void> {
  await Promise.all(directors.map(host => host.shell('nft delete table inet wall')))
}

/** Adds an address to eth0 of a host, as an administrator does by hand. */
export async function take(host: Host, address: string): Promise<void> {
  await host.shell(
    address.includes(':')
      ? `ip address add ${address}/128 dev eth0 nodad`
      : `ip address add ${address}/32 dev eth0`,
  )
}
