import type { Scenarios } from '../../../lab/runner/scenario.ts'
import { director, monitor, realServer, router, type Shape } from '../../../lab/topologies/shape/shape.ts'
import { inGuest, type Monitored } from '../../../lab/topologies/shape/topology.ts'
import { failsOver, staysHealthy } from '../../../lab/topologies/shape/usual.ts'

const ip = ['route add default via 192.0.2.1']

export const shape: Shape = {
  folder: import.meta.dirname,
  title: 'Direct routing, with a VIP from another subnet than the hosts, and clients behind a router',
  hosts: {
    lvs1: director('192.0.2.2', { ip }),
    lvs2: director('192.0.2.3', { ip }),
    web1: realServer('192.0.2.21', { ip, setup: 'add_vip' }),
    web2: realServer('192.0.2.22', { ip, setup: 'add_vip' }),
    router: router([
      { addresses: ['192.0.2.1/24', '203.0.113.1/24'] },
      { segment: 'outside', addresses: ['198.51.100.1/24'] },
    ]),
    client: {
      roles: ['client'],
      links: [{ segment: 'outside', addresses: ['198.51.100.7/24'] }],
      ip: ['route add default via 198.51.100.1'],
    },
    monitor: monitor('192.0.2.100', { ip }),
  },
  urls: ['http://203.0.113.10/'],
  fromOutside: [
    'check_vip_ping 203.0.113.10',
    'check_vip_service -I 203.0.113.10',
    'check_vip_conflict 203.0.113.10 -I eth0 --director lvs1=192.0.2.2,lvs2=192.0.2.3',
    'check_lvs_director -H 192.0.2.2',
    'check_lvs_realserver -H 192.0.2.21 -p 80',
  ],
}

export const scenarios: Scenarios<Monitored> = {
  healthy: staysHealthy(shape),
  failover: failsOver(shape),
  'gateway-lost': {
    title: 'web1 loses its default route, which its health checks do not need',
    topology: inGuest(shape),
    cause: { web1: 'ip route del default' },
    clients: 'fail',
    expect: {
      state: 'CRITICAL',
      rule: 'no-route-back',
      on: 'web1',
      alarms: [{ by: 'web1: check_lvs_realserver', state: 'CRITICAL', rule: 'no-route-back' }],
    },
  },
}
