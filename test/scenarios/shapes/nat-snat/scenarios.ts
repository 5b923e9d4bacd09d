import type { Scenarios } from '../../../lab/runner/scenario.ts'
import { director, monitor, realServer, router, type Shape } from '../../../lab/topologies/shape/shape.ts'
import { inGuest, type Monitored } from '../../../lab/topologies/shape/topology.ts'
import { failsOver, staysHealthy } from '../../../lab/topologies/shape/usual.ts'

const ip: readonly string[] = ['route add default via 192.0.2.1']

export const shape: Shape = {
  folder: import.meta.dirname,
  title: 'NAT with MASQUERADE on the directors',
  hosts: {
    lvs1: director('192.0.2.2', { ip, setup: 'lvs_snat' }),
    lvs2: director('192.0.2.3', { ip, setup: 'lvs_snat' }),
    web1: realServer('192.0.2.21', { ip }),
    web2: realServer('192.0.2.22', { ip }),
    router: router([{ addresses: ['192.0.2.1/24'] }, { segment: 'outer', addresses: ['203.0.113.1/24'] }]),
    client: {
      roles: ['client'],
      links: [{ segment: 'outer', addresses: ['203.0.113.5/24'] }],
      ip: ['route add default via 203.0.113.1'],
    },
    monitor: monitor('192.0.2.100', { ip }),
  },
  urls: ['http://192.0.2.10/'],
  fromOutside: [
    'check_vip_ping 192.0.2.10',
    'check_vip_service -I 192.0.2.10',
    'check_vip_conflict 192.0.2.10 --director lvs1=192.0.2.2,lvs2=192.0.2.3',
    'check_lvs_director -H 192.0.2.2',
    'check_lvs_realserver -H 192.0.2.21 -p 80',
  ],
}

export const scenarios: Scenarios<Monitored> = {
  healthy: staysHealthy(shape),
  // Only a failover shows whether the standby has its rule too.
  failover: failsOver(shape, { verdict: 'cannot tell' }),
  'conntrack-off': {
    title: 'After a boot, lvs1 has its rule for MASQUERADE, but net.ipv4.vs.conntrack is 0 again',
    topology: inGuest(shape),
    cause: { lvs1: 'sysctl -qw net.ipv4.vs.conntrack=0' },
    clients: 'fail',
    expect: {
      state: 'CRITICAL',
      rule: 'snat-without-conntrack',
      on: 'lvs1',
      alarms: [{ by: 'web1: check_lvs_realserver', state: 'WARNING', rule: 'gateway' }],
    },
  },
}
