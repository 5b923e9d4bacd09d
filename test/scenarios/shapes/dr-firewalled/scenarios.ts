// After the Chef cookbooks takara9/lvs01 and takara9/lvs-web01 by Maho Takara, as they set up CentOS at the hoster SoftLayer.
// Only the rule for the monitoring host is new.
// Clients get their pages, but the director rejects some of their packets, and IPVS keeps closed connections as active.
import type { Scenarios } from '../../../lab/runner/scenario.ts'
import { type Member, monitor, type Role, router, type Shape } from '../../../lab/topologies/shape/shape.ts'
import { inGuest, type Monitored } from '../../../lab/topologies/shape/topology.ts'
import { failsOver, staysHealthy } from '../../../lab/topologies/shape/usual.ts'

const defaultRoute: string = 'route add default via 192.0.2.1'

/** The hoster gives each server a public and a private network. */
function rentServer(role: Role, number: number, sysctls: readonly string[], setup: string): Member {
  return {
    roles: [role],
    links: [
      { device: 'eth1', addresses: [`192.0.2.${number}/24`] },
      { device: 'eth0', segment: 'private', addresses: [`198.51.100.${number}/24`] },
    ],
    ip: [defaultRoute],
    sysctls: [
      'net.ipv4.conf.default.rp_filter=1',
      'net.ipv4.conf.eth0.rp_filter=1',
      'net.ipv4.conf.eth1.rp_filter=1',
      'net.ipv4.tcp_synack_retries=2',
      'net.ipv6.conf.all.disable_ipv6=1',
      ...sysctls,
    ],
    setup,
  }
}

const forwarding: readonly string[] = ['net.ipv4.ip_forward=1']
const silentArp: readonly string[] = ['lo', 'all'].flatMap(device => [
  `net.ipv4.conf.${device}.arp_ignore=1`,
  `net.ipv4.conf.${device}.arp_announce=2`,
])

// A real server has both the VIP and a REDIRECT rule, although one of them is enough.
const webSetup: string = 'ifconfig lo:1 203.0.113.10 netmask 255.255.255.255\nfirewall real-server'

export const shape: Shape = {
  folder: import.meta.dirname,
  title: 'Direct routing at a hoster: two networks, a stateful firewall on each host, and equal priorities',
  hosts: {
    lvs1: rentServer('director', 2, forwarding, 'firewall director'),
    lvs2: rentServer('director', 3, forwarding, 'firewall director'),
    web1: rentServer('real server', 21, silentArp, webSetup),
    web2: rentServer('real server', 22, silentArp, webSetup),
    monitor: monitor('192.0.2.100', { ip: [defaultRoute] }),
    // The VIP is from a small extra subnet in the public network.
    router: router([
      { addresses: ['192.0.2.1/24', '203.0.113.1/28'] },
      { segment: 'outside', addresses: ['203.0.113.129/25'] },
    ]),
    client: {
      roles: ['client'],
      links: [{ segment: 'outside', addresses: ['203.0.113.200/25'] }],
      ip: ['route add default via 203.0.113.129'],
    },
  },
  urls: ['http://203.0.113.10/'],
  fromOutside: [
    'check_vip_ping 203.0.113.10',
    'check_vip_service -I 203.0.113.10',
    'check_lvs_director -H 192.0.2.2',
    'check_lvs_realserver -H 192.0.2.21 -p 80',
  ],
}

export const scenarios: Scenarios<Monitored> = {
  healthy: staysHealthy(shape),
  failover: failsOver(shape),
  'port-closed': {
    title: 'web1 loses the rule for port 80',
    topology: inGuest(shape),
    cause: { web1: 'iptables -D INPUT -m state --state NEW -p tcp --dport 80 -j ACCEPT' },
    clients: 'are served',
    expect: {
      // The agent of web1 has no copy of keepalived.conf, so it does not know from where the health checks come.
      state: 'WARNING',
      rule: 'real-server-missing',
      on: 'lvs1',
      alarms: [
        {
          by: 'web1: check_lvs_realserver',
          state: 'CRITICAL',
          rule: 'firewall',
          needsRoot: 'only root can read the rules of the firewall',
        },
      ],
    },
  },
}
