import type { Scenarios } from '../../../lab/runner/scenario.ts'
import { director, monitor, realServer, type Shape } from '../../../lab/topologies/shape/shape.ts'
import { inGuest, type Monitored } from '../../../lab/topologies/shape/topology.ts'
import { failsOver, staysHealthy } from '../../../lab/topologies/shape/usual.ts'

export const shape: Shape = {
  folder: import.meta.dirname,
  title: 'Direct routing, with a script that puts the VIP on lo of each real server',
  hosts: {
    lvs1: director('192.0.2.2'),
    lvs2: director('192.0.2.3'),
    web1: realServer('192.0.2.21', { setup: 'lvs_real start' }),
    web2: realServer('192.0.2.22', { setup: 'lvs_real start' }),
    monitor: monitor('192.0.2.100'),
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
  failover: failsOver(shape),
  'vip-off': {
    title: 'Somebody takes the VIP off web1 while its service still runs',
    topology: inGuest(shape),
    cause: { web1: 'lvs_real stop' },
    clients: 'fail',
    expect: {
      state: 'CRITICAL',
      rule: 'vip-not-bound',
      on: 'web1',
      alarms: [{ by: 'web1: check_lvs_realserver', state: 'CRITICAL', rule: 'vip-not-bound' }],
    },
  },
  'service-stopped': {
    title: 'The web server of web2 has stopped',
    topology: inGuest(shape),
    cause: { web2: 'kill $(cat /run/service.pid)' },
    clients: 'are served',
    expect: {
      state: 'CRITICAL',
      rule: 'service-down',
      on: 'web2',
      alarms: [
        { by: 'web2: check_lvs_realserver', state: 'CRITICAL', rule: 'service-down' },
        { by: 'lvs1: check_ipvs_drift', state: 'WARNING', rule: 'real-server-missing' },
      ],
    },
    reader: { byHand: { web2: '. /run/start-service' } },
  },
  'answers-arp': {
    title: 'web2 gets the VIP by hand, without the settings of the script',
    topology: inGuest(shape),
    cause: { web2: 'lvs_real stop; ip address add 192.0.2.10/32 dev lo' },
    clients: 'are served',
    expect: {
      state: 'CRITICAL',
      rule: 'arp-answers',
      on: 'web2',
      alarms: [
        { by: 'web2: check_lvs_realserver', state: 'CRITICAL', rule: 'arp-answers' },
        { by: 'lvs1: check_vip_conflict', state: 'CRITICAL', rule: 'duplicate-on-holder' },
      ],
    },
  },
}
