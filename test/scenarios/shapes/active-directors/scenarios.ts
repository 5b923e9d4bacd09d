import type { Scenarios } from '../../../lab/runner/scenario.ts'
import { director, monitor, realServer, router, type Shape } from '../../../lab/topologies/shape/shape.ts'
import { inGuest, type Monitored } from '../../../lab/topologies/shape/topology.ts'
import { failsOver, staysHealthy } from '../../../lab/topologies/shape/usual.ts'

const inside = { ip: ['route add default via 192.0.2.1'], setup: 'add_vip' }

export const shape: Shape = {
  folder: import.meta.dirname,
  title: 'Several active directors without VRRP, behind a router with ECMP',
  hosts: {
    lvs1: director('192.0.2.2', inside),
    lvs2: director('192.0.2.3', inside),
    web1: realServer('192.0.2.21', inside),
    web2: realServer('192.0.2.22', inside),
    router: router([{ addresses: ['192.0.2.1/24'] }, { segment: 'out', addresses: ['203.0.113.1/24'] }], {
      // With policy 1, the hash includes the ports: one client reaches both directors.
      sysctls: ['net.ipv4.ip_forward=1', 'net.ipv4.fib_multipath_hash_policy=1'],
      ip: ['route add 198.51.100.10 nexthop via 192.0.2.2 nexthop via 192.0.2.3'],
    }),
    monitor: monitor('203.0.113.100', {
      links: [{ segment: 'out', addresses: ['203.0.113.100/24'] }],
      ip: ['route add default via 203.0.113.1'],
    }),
  },
  urls: ['http://198.51.100.10/'],
  fromOutside: [
    'check_vip_ping 198.51.100.10',
    'check_vip_service -I 198.51.100.10',
    'check_lvs_director -H 192.0.2.2',
    'check_lvs_realserver -H 192.0.2.21 -p 80',
  ],
}

export const scenarios: Scenarios<Monitored> = {
  healthy: staysHealthy(shape),
  failover: failsOver(shape, {
    // In production, OSPF or BGP withdraws the next hop.
    also: { router: 'ip route replace 198.51.100.10 via 192.0.2.3' },
    verdict: 'cannot tell',
  }),
  'vip-off': {
    title: 'lvs2 loses the VIP, but the router still sends it half of the clients',
    topology: inGuest(shape),
    cause: { lvs2: 'ip address del 198.51.100.10/32 dev lo' },
    clients: 'fail',
    expect: {
      state: 'CRITICAL',
      rule: 'vip-missing',
      on: 'lvs2',
      alarms: [{ by: 'lvs2: check_lvs_director', state: 'CRITICAL', rule: 'vip-missing' }],
    },
  },
}
