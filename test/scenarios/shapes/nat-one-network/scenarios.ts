import type { Scenarios } from '../../../lab/runner/scenario.ts'
import { director, monitor, realServer, router, type Shape } from '../../../lab/topologies/shape/shape.ts'
import { inGuest, type Monitored } from '../../../lab/topologies/shape/topology.ts'
import { failsOver, staysHealthy } from '../../../lab/topologies/shape/usual.ts'

const asDirector = { setup: 'lvs_director', ip: ['route add default via 192.0.2.1'] }
const asServer = { ip: ['route add default via 192.0.2.10'] }

export const shape: Shape = {
  folder: import.meta.dirname,
  title: 'NAT in one network, with the VIP as the gateway of the real servers',
  hosts: {
    lvs1: director('192.0.2.2', asDirector),
    lvs2: director('192.0.2.3', asDirector),
    web1: realServer('192.0.2.21', asServer),
    web2: realServer('192.0.2.22', asServer),
    router: router([{ addresses: ['192.0.2.1/24'] }, { segment: 'outer', addresses: ['203.0.113.1/24'] }]),
    monitor: monitor('203.0.113.100', {
      links: [{ segment: 'outer', addresses: ['203.0.113.100/24'] }],
      ip: ['route add default via 203.0.113.1'],
    }),
  },
  urls: ['http://192.0.2.10/'],
  fromOutside: [
    'check_vip_ping 192.0.2.10',
    'check_vip_service -I 192.0.2.10',
    'check_lvs_director -H 192.0.2.2',
    'check_lvs_realserver -H 192.0.2.21 -p 80',
  ],
}

export const scenarios: Scenarios<Monitored> = {
  healthy: staysHealthy(shape),
  failover: failsOver(shape),
  'gateway-is-router': {
    title: 'DHCP gives web1 the router as its gateway again',
    topology: inGuest(shape),
    cause: { web1: 'ip route replace default via 192.0.2.1' },
    clients: 'fail',
    expect: {
      state: 'CRITICAL',
      rule: 'gateway',
      on: 'web1',
      alarms: [{ by: 'web1: check_lvs_realserver', state: 'WARNING', rule: 'gateway' }],
    },
  },
}
