import type { Scenarios } from '../../../lab/runner/scenario.ts'
import { director, monitor, type Shape } from '../../../lab/topologies/shape/shape.ts'
import { inGuest, type Monitored } from '../../../lab/topologies/shape/topology.ts'
import { failsOver, staysHealthy } from '../../../lab/topologies/shape/usual.ts'

const node = { roles: ['director', 'real server'] } as const

export const shape: Shape = {
  folder: import.meta.dirname,
  title: 'Each director is its own only real server, and notify_down stops its keepalived',
  hosts: {
    db1: director('192.0.2.2', node),
    db2: director('192.0.2.3', node),
    monitor: monitor('192.0.2.100'),
  },
  urls: ['http://192.0.2.10/'],
  fromOutside: [
    'check_vip_ping 192.0.2.10',
    'check_vip_service -I 192.0.2.10',
    'check_vip_conflict 192.0.2.10 --director db1=192.0.2.2,db2=192.0.2.3',
    'check_lvs_director -H 192.0.2.2',
    'check_lvs_realserver -H 192.0.2.3 -p 80',
  ],
  answering: 1,
}

export const scenarios: Scenarios<Monitored> = {
  healthy: staysHealthy(shape),
  failover: failsOver(shape),
  'service-dies': {
    title: 'The service of db1 dies, so its keepalived stops, and db2 has no standby any more',
    topology: inGuest(shape),
    cause: { db1: 'kill $(cat /run/service.pid)\nwhile [ -e /run/keepalived.pid ]; do sleep 0.3; done' },
    clients: 'are served',
    expect: {
      state: 'CRITICAL',
      rule: 'service-down',
      on: 'db1',
      alarms: [
        { by: 'db1: check_lvs_realserver', state: 'CRITICAL', rule: 'service-down' },
        { by: 'db1: check_lvs_director', state: 'CRITICAL', rule: 'keepalived-not-running' },
      ],
    },
    reader: { byHand: { db1: '. /run/start-service' } },
  },
}
