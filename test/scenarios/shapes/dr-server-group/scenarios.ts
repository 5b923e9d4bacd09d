// After HALB by zhaoyunbo (repository dbtoolkit/halb): the files that its manager script writes for Percona XtraDB Cluster, and its lvs_real.
// The repository lacks the two Perl scripts that check this kind of database. Shell scripts stand in for them.
// ha_suspend is missing, because keepalived would never start the health checks of the group.
import type { Scenarios } from '../../../lab/runner/scenario.ts'
import {
  director,
  type Member,
  monitor,
  realServer,
  type Shape,
} from '../../../lab/topologies/shape/shape.ts'
import { inGuest, type Monitored } from '../../../lab/topologies/shape/topology.ts'
import { failsOver, staysHealthy } from '../../../lab/topologies/shape/usual.ts'

const balancingNode: Partial<Member> = {
  roles: ['director', 'real server'],
  ports: [3306],
  setup: 'cp /usr/local/sbin/check_pxc.sh /usr/local/sbin/check_pxc_real.sh /etc/keepalived',
}

const readingNode: Partial<Member> = {
  ports: [3306],
  setup: 'lvs_real startone 192.0.2.10\nlvs_real startone 192.0.2.11',
}

// The guest has the user keepalived_script, but the hosts of the recipe do not: their scripts run as root.
// All hosts share /etc/passwd, so one host removes it.
const removeScriptUser: string = 'sed -i /^keepalived_script:/d /etc/passwd'

export const shape: Shape = {
  folder: import.meta.dirname,
  title: 'Direct routing for a group of VIPs: each director is a real server only in its own file',
  hosts: {
    lvs1: director('192.0.2.2', balancingNode),
    lvs2: director('192.0.2.3', balancingNode),
    web1: realServer('192.0.2.21', readingNode),
    web2: realServer('192.0.2.22', readingNode),
    monitor: monitor('192.0.2.100', { setup: removeScriptUser }),
  },
  urls: ['http://192.0.2.10:3306/', 'http://192.0.2.11:3306/', 'http://192.0.2.12:3306/'],
  answering: 3,
  fromOutside: [
    'check_vip_ping 192.0.2.10 192.0.2.11 192.0.2.12',
    'check_vip_service --tcp -H 192.0.2.10 -p 3306',
    'check_vip_service --tcp -H 192.0.2.12 -p 3306',
    'check_vip_conflict 192.0.2.10 192.0.2.11 192.0.2.12 --director lvs1=192.0.2.2,lvs2=192.0.2.3',
    'check_lvs_director -H 192.0.2.2',
    'check_lvs_realserver -H 192.0.2.21 -p 3306',
  ],
}

export const scenarios: Scenarios<Monitored> = {
  healthy: staysHealthy(shape),
  failover: failsOver(shape, { mayComeFirst: 'realserver-failed' }),
  'database-stopped': {
    title: 'The database on web1 stops, and the health check gives it weight 0',
    topology: inGuest(shape),
    cause: { web1: 'kill $(cat /run/service.pid)\nsleep 20' },
    clients: 'are served',
    expect: {
      state: 'CRITICAL',
      rule: 'service-down',
      on: 'web1',
      alarms: [{ by: 'web1: check_lvs_realserver', state: 'CRITICAL', rule: 'service-down' }],
    },
    reader: { byHand: { web1: '. /run/start-service' } },
  },
}
