import type { Scenarios } from '../../../lab/runner/scenario.ts'
import { director, monitor, realServer, type Shape } from '../../../lab/topologies/shape/shape.ts'
import { inGuest, type Monitored } from '../../../lab/topologies/shape/topology.ts'
import { failsOver, staysHealthy } from '../../../lab/topologies/shape/usual.ts'

export const shape: Shape = {
  folder: import.meta.dirname,
  title: 'Direct routing, with REDIRECT in place of the VIP on each real server',
  hosts: {
    lvs1: director('192.0.2.2'),
    lvs2: director('192.0.2.3'),
    web1: realServer('192.0.2.21', { setup: 'redirect_vip' }),
    web2: realServer('192.0.2.22', { setup: 'redirect_vip' }),
    monitor: monitor('192.0.2.100'),
  },
  urls: ['http://192.0.2.10/'],
  assumedRule: 'redirect',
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
  'rule-lost': {
    title: 'Somebody flushes the rules of web1',
    topology: inGuest(shape),
    cause: { web1: 'iptables -t nat -F' },
    clients: 'fail',
    expect: {
      state: 'CRITICAL',
      rule: 'vip-not-bound',
      on: 'web1',
      alarms: [{ by: 'web1: check_lvs_realserver', state: 'CRITICAL', rule: 'vip-not-bound' }],
    },
  },
}
