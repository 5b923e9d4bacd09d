import type { Scenarios } from '../../../lab/runner/scenario.ts'
import { director, monitor, realServer, type Shape } from '../../../lab/topologies/shape/shape.ts'
import { inGuest, type Monitored } from '../../../lab/topologies/shape/topology.ts'
import { failsOver, staysHealthy } from '../../../lab/topologies/shape/usual.ts'

const edit = (change: string): string =>
  `sed -i '${change}' /etc/keepalived/keepalived.conf; kill -HUP $(cat /run/keepalived.pid)`

export const shape: Shape = {
  folder: import.meta.dirname,
  title: 'Direct routing with the habits of tutorials, about which keepalived complains',
  hosts: {
    lvs1: director('192.0.2.2'),
    lvs2: director('192.0.2.3'),
    web1: realServer('192.0.2.21', { setup: 'realserver.sh start' }),
    web2: realServer('192.0.2.22', { setup: 'realserver.sh start' }),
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
  'lb-kind-in-small-letters': {
    title: 'Somebody writes lb_kind dr on lvs1, so keepalived uses NAT',
    topology: inGuest(shape),
    cause: { lvs1: edit('s/lb_kind DR/lb_kind dr/') },
    clients: 'fail',
    expect: {
      state: 'CRITICAL',
      rule: 'unknown-forwarding',
      on: 'lvs1',
      alarms: [
        { by: 'lvs1: check_keepalived_config', state: 'CRITICAL', rule: 'unknown-forwarding' },
        { by: 'lvs1: check_lvs_director', state: 'CRITICAL', rule: 'log-errors', below: ['ip-forward-off'] },
      ],
    },
    reader: { byHand: { lvs1: edit('s/lb_kind dr/lb_kind DR/') } },
  },
  'health-check-mistyped': {
    title: 'A health check is mistyped on lvs1, so keepalived loses the second real server',
    topology: inGuest(shape),
    cause: { lvs1: edit('1,/TCP_CHECK/s/TCP_CHECK/TCP_CHEK/') },
    clients: 'are served',
    expect: {
      state: 'CRITICAL',
      rule: 'unknown-block',
      on: 'lvs1',
      alarms: [
        { by: 'lvs1: check_keepalived_config', state: 'CRITICAL', rule: 'unknown-block' },
        { by: 'lvs1: check_lvs_director', state: 'CRITICAL', rule: 'log-errors' },
      ],
    },
    reader: { byHand: { lvs1: edit('s/TCP_CHEK/TCP_CHECK/') } },
  },
}
