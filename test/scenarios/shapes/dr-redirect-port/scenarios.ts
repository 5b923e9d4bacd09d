import type { Scenarios } from '../../../lab/runner/scenario.ts'
import { director, monitor, realServer, type Shape } from '../../../lab/topologies/shape/shape.ts'
import { inGuest, type Monitored } from '../../../lab/topologies/shape/topology.ts'
import { failsOver, staysHealthy } from '../../../lab/topologies/shape/usual.ts'

export const shape: Shape = {
  folder: import.meta.dirname,
  title: 'Direct routing, with REDIRECT from port 80 of the VIP to port 8080 of each real server',
  hosts: {
    lvs1: director('192.0.2.2'),
    lvs2: director('192.0.2.3'),
    web1: realServer('192.0.2.21', { setup: 'redirect_vip', ports: [8080] }),
    web2: realServer('192.0.2.22', { setup: 'redirect_vip', ports: [8080] }),
    monitor: monitor('192.0.2.100'),
  },
  urls: ['http://192.0.2.10/'],
  assumedRule: 'redirect:80:8080',
  fromOutside: [
    'check_vip_ping 192.0.2.10',
    'check_vip_service -I 192.0.2.10',
    'check_vip_conflict 192.0.2.10 --director lvs1=192.0.2.2,lvs2=192.0.2.3',
    'check_lvs_director -H 192.0.2.2',
    'check_lvs_realserver -H 192.0.2.21 -p 8080',
  ],
}

export const scenarios: Scenarios<Monitored> = {
  healthy: staysHealthy(shape),
  failover: failsOver(shape),
  'rule-lost': {
    title: 'Somebody flushes the rules of web1, whose health check on port 8080 still passes',
    topology: inGuest(shape),
    cause: { web1: 'iptables -t nat -F' },
    clients: 'fail',
    expect: {
      // The agent does not know the port of the health check, so it names both causes.
      state: 'CRITICAL',
      rule: 'drained',
      on: 'web1',
      alarms: [{ by: 'web1: check_lvs_realserver', state: 'CRITICAL', rule: 'vip-not-bound' }],
    },
  },
  'service-stopped': {
    title: 'The application of web1 stops',
    topology: inGuest(shape),
    cause: { web1: 'kill $(cat /run/service.pid)' },
    clients: 'are served',
    expect: {
      state: 'CRITICAL',
      rule: 'service-down',
      on: 'web1',
      alarms: [{ by: 'web1: check_lvs_realserver', state: 'CRITICAL', rule: 'service-down' }],
    },
  },
}
