import type { Scenarios } from '../../../lab/runner/scenario.ts'
import { director, monitor, realServer, type Shape } from '../../../lab/topologies/shape/shape.ts'
import { inGuest, type Monitored } from '../../../lab/topologies/shape/topology.ts'
import { failsOver, staysHealthy } from '../../../lab/topologies/shape/usual.ts'

const fillTable: string = 'ipvsadm --restore </lab/shape/ipvsadm.rules'
const stop: string = 'kill $(cat /run/service.pid)'
const start: string = '. /run/start-service'
const addLeftOvers: string = `for each in 10:81 10:82 99:80; do ipvsadm -A -t 192.0.2.$each -s rr; done
for each in 10:82 99:80; do ipvsadm -a -t 192.0.2.$each -r 192.0.2.29 -g; done`

export const shape: Shape = {
  folder: import.meta.dirname,
  title: 'keepalived only moves the VIP, and a script fills the IPVS table',
  hosts: {
    lvs1: director('192.0.2.2', { setup: fillTable }),
    lvs2: director('192.0.2.3', { setup: fillTable }),
    web1: realServer('192.0.2.21', { setup: 'add_vip' }),
    web2: realServer('192.0.2.22', { setup: 'add_vip' }),
    monitor: monitor('192.0.2.100'),
  },
  urls: ['http://192.0.2.10/'],
  fromOutside: ['check_vip_ping 192.0.2.10', 'check_vip_service -I 192.0.2.10'],
}

export const scenarios: Scenarios<Monitored> = {
  healthy: staysHealthy(shape),
  failover: failsOver(shape, { verdict: 'cannot tell' }),
  'services-stopped': {
    title: 'Both web servers have stopped, and nothing removes them from the table',
    topology: inGuest(shape),
    cause: { web1: stop, web2: stop },
    clients: 'fail',
    expect: {
      state: 'CRITICAL',
      rule: 'service-down',
      on: 'web1',
      alarms: [{ by: 'web1: check_lvs_realserver', state: 'CRITICAL', rule: 'service-down' }],
    },
    reader: { byHand: { web1: start, web2: start } },
  },
  'port-changed': {
    title: 'A typo in the script moves the virtual server to another port',
    topology: inGuest(shape, { isSeenHealthy: true }),
    cause: { lvs1: 'ipvsadm --clear; sed s/:80/:8080/g /lab/shape/ipvsadm.rules | ipvsadm --restore' },
    clients: 'fail',
    expect: {
      state: 'CRITICAL',
      rule: 'virtual-server-missing',
      on: 'lvs1',
      alarms: [],
    },
  },
  'left-over': {
    title:
      'The table has entries without clients: one is empty, one has a dead server, and one a retired VIP',
    topology: inGuest(shape),
    cause: { lvs1: addLeftOvers, lvs2: addLeftOvers },
    clients: 'are served',
    expect: {
      state: 'WARNING',
      rule: 'no-real-server',
      on: 'lvs1',
      alarms: [{ by: 'lvs1: check_ipvs_drift', state: 'CRITICAL', rule: 'no-real-server' }],
    },
  },
  'all-drained': {
    title: 'Somebody gives both real servers weight 0 on the MASTER',
    topology: inGuest(shape),
    cause: { lvs1: 'for each in 21 22; do ipvsadm -e -t 192.0.2.10:80 -r 192.0.2.$each -g -w 0; done' },
    clients: 'fail',
    expect: {
      state: 'CRITICAL',
      rule: 'no-real-server',
      on: 'lvs1',
      alarms: [{ by: 'lvs1: check_ipvs_drift', state: 'CRITICAL', rule: 'no-real-server' }],
    },
  },
}
