import type { Scenarios } from '../../../lab/runner/scenario.ts'
import { director, monitor, realServer, type Shape } from '../../../lab/topologies/shape/shape.ts'
import { inGuest, type Monitored } from '../../../lab/topologies/shape/topology.ts'
import { failsOver, staysHealthy } from '../../../lab/topologies/shape/usual.ts'

export const shape: Shape = {
  folder: import.meta.dirname,
  title: 'Direct routing, with ports 80 and 443 under one firewall mark, and with persistence',
  hosts: {
    lvs1: director('192.0.2.2', { setup: 'mark_web' }),
    lvs2: director('192.0.2.3', { setup: 'mark_web' }),
    web1: realServer('192.0.2.21', { setup: 'add_vip', ports: [80, 443] }),
    web2: realServer('192.0.2.22', { setup: 'add_vip', ports: [80, 443] }),
    monitor: monitor('192.0.2.100'),
  },
  urls: ['http://192.0.2.10/', 'https://192.0.2.10/'],
  answering: 1,
  fromOutside: [
    'check_vip_ping 192.0.2.10',
    'check_vip_service -I 192.0.2.10',
    'check_vip_service -I 192.0.2.10 --ssl --no-verify',
    'check_vip_conflict 192.0.2.10 --director lvs1=192.0.2.2,lvs2=192.0.2.3',
    'check_lvs_director -H 192.0.2.2',
    'check_lvs_realserver -H 192.0.2.21 -p 80',
  ],
}

export const scenarios: Scenarios<Monitored> = {
  healthy: staysHealthy(shape),
  failover: failsOver(shape),
  'mark-lost': {
    title: 'The standby has lost its rule, so it would refuse all clients after a failover',
    topology: inGuest(shape),
    cause: { lvs2: 'iptables -t mangle -F' },
    clients: 'are served',
    expect: {
      state: ['WARNING', 'UNKNOWN'],
      rule: 'mark-missing',
      on: 'lvs2',
      alarms: [
        {
          by: 'lvs2: check_lvs_director',
          state: 'WARNING',
          rule: 'mark-missing',
          needsRoot: 'only root may read the rules',
        },
      ],
    },
  },
}
