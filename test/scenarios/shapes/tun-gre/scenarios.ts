import type { Scenarios } from '../../../lab/runner/scenario.ts'
import {
  director,
  type Member,
  monitor,
  realServer,
  router,
  type Shape,
} from '../../../lab/topologies/shape/shape.ts'
import { inGuest, type Monitored } from '../../../lab/topologies/shape/topology.ts'
import { failsOver, staysHealthy } from '../../../lab/topologies/shape/usual.ts'

const near = { ip: ['route add default via 192.0.2.1'] }

const behindRouter = (address: string): Member =>
  realServer(address, {
    links: [{ segment: 'far', addresses: [`${address}/24`] }],
    ip: ['route add default via 198.51.100.1'],
    setup: 'lvs_tunnel',
  })

export const shape: Shape = {
  folder: import.meta.dirname,
  title: 'Tunnels with GRE',
  hosts: {
    lvs1: director('192.0.2.2', near),
    lvs2: director('192.0.2.3', near),
    web1: behindRouter('198.51.100.21'),
    web2: behindRouter('198.51.100.22'),
    // The answers come from the VIP, but from the far network. So the router must not check their source.
    router: router([{ addresses: ['192.0.2.1/24'] }, { segment: 'far', addresses: ['198.51.100.1/24'] }]),
    monitor: monitor('192.0.2.100', near),
  },
  urls: ['http://192.0.2.10/'],
  fromOutside: [
    'check_vip_ping 192.0.2.10',
    'check_vip_service -I 192.0.2.10',
    'check_vip_conflict 192.0.2.10 --director lvs1=192.0.2.2,lvs2=192.0.2.3',
    'check_lvs_director -H 192.0.2.2',
    'check_lvs_realserver -H 198.51.100.21 -p 80',
  ],
}

export const scenarios: Scenarios<Monitored> = {
  healthy: staysHealthy(shape),
  failover: failsOver(shape),
  'other-type': {
    title: 'web1 is set up after a recipe for IP in IP',
    topology: inGuest(shape),
    cause: {
      web1: 'ip address flush dev gre0; ip link set gre0 down; ip address add 192.0.2.10/32 dev tunl0; ip link set tunl0 up',
    },
    clients: 'fail',
    expect: {
      state: 'CRITICAL',
      rule: 'tunnel-down',
      on: 'web1',
      alarms: [
        { by: 'web1: check_lvs_realserver', state: 'CRITICAL', rule: 'tunnel-down' },
        // The call of the classic way
        {
          by: 'web1: check_lvs_realserver --method TUN --vip 192.0.2.10 -p 80 --tunnel gre',
          state: 'CRITICAL',
          rule: 'tunnel-down',
        },
      ],
    },
  },
}
