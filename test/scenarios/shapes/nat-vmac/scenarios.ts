// After the router VyOS, by the VyOS maintainers and contributors: the first example for virtual-server on the page "High availability"
// (repository vyos/vyos-documentation), with the keepalived.conf and the sysctls that vyos/vyos-1x makes of it.
// The example shows one router. The second router and the instance LAN are new. The sync group and the vmacs are from the same page.
// keepalived.conf is in the usual place here, and a shell script stands in for the Python program that reads the FIFO.
import type { Scenarios } from '../../../lab/runner/scenario.ts'
import { type Member, realServer, router, type Shape } from '../../../lab/topologies/shape/shape.ts'
import { inGuest, type Monitored } from '../../../lab/topologies/shape/topology.ts'
import { failsOver, staysHealthy } from '../../../lab/topologies/shape/usual.ts'

function makeVyos(outer: number, inner: number): Member {
  return {
    roles: ['director'],
    links: [
      { addresses: [`192.0.2.${inner}/24`], device: 'eth1' },
      { addresses: [`203.0.113.${outer}/24`], device: 'eth0', segment: 'wan' },
    ],
    ip: ['route add default via 203.0.113.254'],
    sysctls: [
      'net.ipv4.ip_forward=1',
      'net.ipv6.conf.all.forwarding=1',
      'net.ipv4.conf.all.arp_filter=0',
      'net.ipv4.conf.all.arp_ignore=0',
      'net.ipv4.conf.all.arp_announce=2',
      'net.ipv4.conf.all.bc_forwarding=1',
      'net.ipv4.conf.all.promote_secondaries=1',
      'net.ipv4.conf.all.log_martians=1',
      'net.ipv4.icmp_errors_use_inbound_ifaddr=1',
      ...['all', 'default'].flatMap(device => [
        `net.ipv4.conf.${device}.rp_filter=0`,
        `net.ipv4.conf.${device}.accept_redirects=0`,
        `net.ipv4.conf.${device}.send_redirects=1`,
        `net.ipv4.conf.${device}.ignore_routes_with_linkdown=1`,
      ]),
    ],
    setup: 'mkdir /run/keepalived',
  }
}

const behindVyos: Partial<Member> = { ip: ['route add default via 192.0.2.1'] }

export const shape: Shape = {
  folder: import.meta.dirname,
  title: 'NAT on two routers with virtual MAC addresses, port translation and source hashing',
  hosts: {
    lvs1: makeVyos(11, 2),
    lvs2: makeVyos(12, 3),
    web1: realServer('192.0.2.21', behindVyos),
    web2: realServer('192.0.2.22', behindVyos),
    // A request from the inner network would get its answer past the director, so this host is in both networks.
    monitor: {
      roles: ['monitor'],
      links: [{ addresses: ['192.0.2.100/24'] }, { segment: 'wan', addresses: ['203.0.113.100/24'] }],
    },
    router: router([
      { segment: 'wan', addresses: ['203.0.113.254/24'] },
      { segment: 'outside', addresses: ['198.51.100.1/24'] },
    ]),
    client: {
      roles: ['client'],
      links: [{ segment: 'outside', addresses: ['198.51.100.200/24'] }],
      ip: ['route add default via 198.51.100.1'],
    },
  },
  urls: ['http://203.0.113.1:8280/'],
  answering: 1,
  fromOutside: [
    'check_vip_ping 203.0.113.1 192.0.2.1',
    'check_vip_service -I 203.0.113.1 -p 8280',
    'check_vip_conflict 203.0.113.1 --director lvs1=203.0.113.11,lvs2=203.0.113.12',
    'check_lvs_director -H 192.0.2.2',
    'check_lvs_realserver -H 192.0.2.21 -p 80',
  ],
}

export const scenarios: Scenarios<Monitored> = {
  healthy: staysHealthy(shape),
  failover: failsOver(shape),
  'strict-source-validation': {
    title: 'Somebody hardens the active router with a strict rp_filter, which drops all packets on a vmac',
    topology: inGuest(shape),
    cause: { lvs1: 'sysctl -w net.ipv4.conf.all.rp_filter=1' },
    clients: 'fail',
    expect: {
      state: 'CRITICAL',
      rule: 'vmac-setting',
      on: 'lvs1',
      alarms: [{ by: 'lvs1: check_lvs_director', state: 'CRITICAL', rule: 'vmac-setting' }],
    },
  },
}
