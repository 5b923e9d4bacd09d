import { type Host, runSync } from '../../support/hosts/host.ts'
import { namespaces } from '../../support/hosts/namespaces.ts'
import { makeHosts } from '../../support/hosts/network.ts'

/**
 * A small network with real ICMP. All addresses are from RFC 5737 and RFC 3849.
 *
 *     client ---- router ==== first
 *     192.0.2.2   .1   .1 \== second
 */
export interface RoutedNetwork extends AsyncDisposable {
  readonly client: Host
  readonly router: Host
  readonly first: Host
  readonly second: Host
  /** A host with a loopback and no route. */
  readonly island: Host
  /** The IPv4 VIP of `first`, and its IPv6 VIP. */
  readonly vip: string
  readonly vip6: string
}

/** The router drops packets to this address without an answer. */
export const blackhole = '203.0.113.1'
/** The router answers packets to this address: administratively prohibited. */
export const filtered = '203.0.113.2'
/** The router has no route to this address, and reports it. */
export const nowhere = '203.0.113.3'
/** An address in the network behind the router that no host has. */
export const vacant = '198.51.100.99'

export async function makeRoutedNetwork(): Promise<RoutedNetwork> {
  const vip = '198.51.100.10'
  const vip6 = '2001:db8:2::10'
  const via = (...gateways: string[]) => gateways.map(each => `route add default via ${each}`)
  const plan = {
    client: {
      links: [{ segment: 'front', addresses: ['192.0.2.2/24', '2001:db8:1::2/64'] }],
      ip: via('192.0.2.1', '2001:db8:1::1'),
    },
    router: {
      links: [
        { segment: 'front', addresses: ['192.0.2.1/24', '2001:db8:1::1/64'] },
        { addresses: ['198.51.100.1/24', '2001:db8:2::1/64'] },
      ],
      sysctls: [
        ...['net.ipv4.ip_forward=1', 'net.ipv6.conf.all.forwarding=1'],
        ...['net.ipv4.icmp_ratelimit=0', 'net.ipv6.icmp.ratelimit=0'],
      ],
      ip: [`route add blackhole ${blackhole}`, `route add prohibit ${filtered}`],
    },
    first: { links: [{ addresses: [`${vip}/24`, `${vip6}/64`] }], ip: via('198.51.100.1', '2001:db8:2::1') },
    second: { links: [{ addresses: ['198.51.100.11/24'] }], ip: via('198.51.100.1') },
    island: {},
  }
  const hosts = await makeHosts(namespaces, plan, { isolate: 'network' })
  await hosts.client.shell(`ping -c 1 -w 5 ${vip}; ping -c 1 -w 5 ${vip6}`)
  return { ...hosts, vip, vip6 }
}

/** Runs a script on a host, and another one at the end of `using`. */
function change(host: Host, script: string, undo: string): Disposable {
  runSync(host, ['sh', '-ec', script])
  return { [Symbol.dispose]: () => runSync(host, ['sh', '-ec', undo]) }
}

/** Drops the first echo request to a host, and then every nth one. Nothing is random. */
export function dropEvery(nth: number, host: Host): Disposable {
  const chain = 'add table inet loss; add chain inet loss in { type filter hook input priority 0; }'
  const rule = `add rule inet loss in icmp type echo-request numgen inc mod ${nth} 0 drop`
  return change(host, `nft '${chain}; ${rule}'`, 'nft delete table inet loss')
}

/** Limits the traffic from a host to 2 kbit/s, so that each answer is later than the one before. */
export function slowDown(host: Host): Disposable {
  const bucket = 'tbf rate 2kbit burst 120 latency 20s'
  return change(host, `tc qdisc add dev eth0 root ${bucket}`, 'tc qdisc del dev eth0 root')
}

/** Adds the VIP to the second host too, and makes the router send to both, as if two directors were MASTER. */
export function holdTwice({ router, second, vip }: RoutedNetwork): Disposable {
  const changes = new DisposableStack()
  changes.use(change(second, `ip address add ${vip}/32 dev lo`, `ip address del ${vip}/32 dev lo`))
  const toAll = `ip neigh replace ${vip} lladdr ff:ff:ff:ff:ff:ff dev eth1 nud permanent`
  changes.use(change(router, toAll, `ip neigh del ${vip} dev eth1`))
  return changes
}
