// After the control plane load balancing of k0s, by the k0s authors (repository k0sproject/k0s).
// k0s starts keepalived itself, with private files in its own folder and without syslog. Here they are in the usual places.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Scenarios } from '../../../lab/runner/scenario.ts'
import { write } from '../../../lab/topologies/lvs/cluster.ts'
import { director, type Member, monitor, type Shape } from '../../../lab/topologies/shape/shape.ts'
import { inGuest, type Monitored } from '../../../lab/topologies/shape/topology.ts'
import { failsOver, staysHealthy } from '../../../lab/topologies/shape/usual.ts'

const servers: string = readFileSync(join(import.meta.dirname, 'servers.conf'), 'utf8')

// As in k0s, the dummy interface stays down. The sysctls are new: without them, the standby answers ARP for the VIP.
const controller: Partial<Member> = {
  roles: ['director', 'real server'],
  ports: [6443],
  sysctls: ['net.ipv4.conf.all.arp_ignore=1', 'net.ipv4.conf.all.arp_announce=2'],
  setup: `${write('/etc/keepalived/servers.conf', servers)}ip link add dummyvip0 type dummy
ip address add 192.0.2.10/32 dev dummyvip0`,
}

// The guest has the user keepalived_script, but the hosts of the recipe do not: their scripts run as root.
// All hosts share /etc/passwd, so one host removes it.
const removeScriptUser: string = 'sed -i /^keepalived_script:/d /etc/passwd'

export const shape: Shape = {
  folder: import.meta.dirname,
  title: 'API servers of Kubernetes as their own directors: only the MASTER loads the virtual server',
  hosts: {
    lvs1: director('192.0.2.2', controller),
    lvs2: director('192.0.2.3', controller),
    monitor: monitor('192.0.2.100', { setup: removeScriptUser }),
  },
  urls: ['http://192.0.2.10:6443/'],
  answering: 1,
  isSetUpAtFailover: true,
  service: '--vip 192.0.2.10 -p 6443',
  fromOutside: [
    'check_vip_ping 192.0.2.10',
    'check_vip_service --tcp -H 192.0.2.10 -p 6443',
    'check_vip_conflict 192.0.2.10 --director lvs1=192.0.2.2,lvs2=192.0.2.3',
    'check_lvs_director -H 192.0.2.2',
    'check_lvs_realserver -H 192.0.2.3 -p 6443',
  ],
}

export const scenarios: Scenarios<Monitored> = {
  healthy: staysHealthy(shape),
  // Only a failover shows what the notify script does.
  failover: failsOver(shape, { reported: ['real-server-missing'], verdict: 'cannot tell' }),
  'dummy-deleted': {
    title: 'The standby loses its dummy interface, but its API server still passes the health check',
    topology: inGuest(shape),
    cause: { lvs2: 'ip link delete dummyvip0' },
    clients: 'fail',
    expect: {
      state: 'CRITICAL',
      rule: 'vip-not-bound',
      on: 'lvs2',
      // The file of the standby has no virtual server, so the call names it.
      alarms: [
        {
          by: 'lvs2: check_lvs_realserver --vip 192.0.2.10 -p 6443',
          state: 'CRITICAL',
          rule: 'vip-not-bound',
        },
      ],
    },
  },
}
