import { type GuestHost, kernel } from '../../../support/hosts/kernel.ts'
import { Network } from '../../../support/hosts/network.ts'
import type { HostPlan, Link, Plan } from '../../../support/hosts/wiring.ts'
import type { Guest } from '../../machine/guest.ts'
import { type HostName, hostNames, hosts, type LabAddress, outerVips, prefixed, vips } from './network.ts'

/** Makes all hosts of the lab in a guest, with their cables and addresses. They end with the guest. */
export function makeLabHosts(guest: Guest): Promise<Record<HostName, GuestHost>> {
  const plan = Object.fromEntries(hostNames.map(name => [name, planHost(hosts[name])])) as Plan<HostName>
  return new Network(kernel(guest), plan).bootAll()
}

function planHost({ role, mac, outer, inner, innerMac = mac }: LabAddress): HostPlan {
  const links: Link[] = []
  if (outer !== undefined)
    links.push({ segment: 'outer', mac, addresses: [`192.0.2.${outer}/24`, `2001:db8::${outer}/64`] })
  if (inner !== undefined) {
    const addresses: string[] = [`198.51.100.${inner}/24`, `2001:db8:1::${inner}/64`]
    links.push({ segment: 'inner', mac: innerMac, addresses })
  }
  const ofRealServer: HostPlan = outer === undefined ? behindNat : withVips
  const { sysctls = [], ip = [] } =
    role === 'director' ? director : role === 'real server' ? ofRealServer : {}
  // The setting of systemd: every user may ping.
  return { links, sysctls: ['net.ipv4.ping_group_range=0 2147483647', ...sysctls], ip }
}

const director: HostPlan = {
  sysctls: [
    'net.ipv4.ip_forward=1',
    'net.ipv6.conf.all.forwarding=1',
    // Clients must leave a real server that was removed, or that has weight 0.
    'net.ipv4.vs.expire_nodest_conn=1',
    'net.ipv4.vs.expire_quiescent_template=1',
  ],
}

const withVips: HostPlan = {
  sysctls: ['all.arp_ignore=1', 'all.arp_announce=2', 'all.rp_filter=0', 'tunl0.rp_filter=0'].map(
    each => `net.ipv4.conf.${each}`,
  ),
  ip: [
    ...outerVips.map(vip => `address add ${prefixed(vip)} dev lo${vip.includes(':') ? ' nodad' : ''}`),
    'link set tunl0 up',
    'link set ip6tnl0 up',
  ],
}

const behindNat: HostPlan = {
  ip: [`route add default via ${vips.gateway}`, `route add ::/0 via ${vips.gateway6}`],
}
