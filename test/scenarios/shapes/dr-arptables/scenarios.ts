import type { Scenarios } from '../../../lab/runner/scenario.ts'
import { director, monitor, realServer, type Shape } from '../../../lab/topologies/shape/shape.ts'
import { inGuest, type Monitored } from '../../../lab/topologies/shape/topology.ts'
import { failsOver, staysHealthy } from '../../../lab/topologies/shape/usual.ts'

export const shape: Shape = {
  folder: import.meta.dirname,
  title: 'Direct routing, with the VIP on eth0 of each real server and rules of arptables',
  hosts: {
    lvs1: director('192.0.2.2'),
    lvs2: director('192.0.2.3'),
    web1: realServer('192.0.2.21', { setup: 'hide_vip 192.0.2.21' }),
    web2: realServer('192.0.2.22', { setup: 'hide_vip 192.0.2.22' }),
    monitor: monitor('192.0.2.100'),
  },
  urls: ['http://192.0.2.10/'],
  assumedRule: 'arp',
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
  failover: failsOver(shape),
  'rules-lost': {
    title: 'web1 has its VIP after a reboot, but nobody has saved the rules of arptables',
    topology: inGuest(shape),
    cause: { web1: 'arptables -F' },
    clients: 'are served',
    expect: {
      state: 'CRITICAL',
      rule: 'arp-answers',
      on: 'web1',
      alarms: [
        {
          by: 'web1: check_lvs_realserver',
          state: 'CRITICAL',
          rule: 'arp-answers',
          needsRoot: 'the hosts of the guest share the modules, and web2 still uses them',
        },
        { by: 'lvs1: check_vip_conflict', state: 'CRITICAL', rule: 'duplicate-on-holder' },
      ],
    },
  },
}
