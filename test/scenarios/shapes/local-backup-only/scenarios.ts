import type { Scenarios } from '../../../lab/runner/scenario.ts'
import { director, monitor, type Shape } from '../../../lab/topologies/shape/shape.ts'
import { inGuest, type Monitored } from '../../../lab/topologies/shape/topology.ts'
import { failsOver, staysHealthy } from '../../../lab/topologies/shape/usual.ts'

const node = { roles: ['director', 'real server'], setup: 'two_nodes' } as const

export const shape: Shape = {
  folder: import.meta.dirname,
  title: 'Two directors that are also the real servers, with backup_only against the loop',
  hosts: {
    lvs1: director('192.0.2.2', node),
    lvs2: director('192.0.2.3', node),
    monitor: monitor('192.0.2.100'),
  },
  urls: ['http://192.0.2.10/'],
  fromOutside: [
    'check_vip_ping 192.0.2.10',
    'check_vip_service -I 192.0.2.10',
    'check_vip_conflict 192.0.2.10 --director lvs1=192.0.2.2,lvs2=192.0.2.3',
    'check_lvs_director -H 192.0.2.2',
    'check_lvs_realserver -H 192.0.2.3 -p 80',
  ],
}

export const scenarios: Scenarios<Monitored> = {
  healthy: staysHealthy(shape),
  failover: failsOver(shape, { mayComeFirst: 'real-server-missing', reported: ['real-server-missing'] }),
  'setting-lost': {
    title: 'A boot has lost backup_only on the standby, because the module was loaded after the settings',
    topology: inGuest(shape),
    cause: { lvs2: 'sysctl -qw net.ipv4.vs.backup_only=0' },
    clients: 'fail',
    expect: {
      state: 'CRITICAL',
      rule: 'director-loop',
      on: 'lvs2',
      alarms: [{ by: 'lvs2: check_lvs_realserver', state: 'CRITICAL', rule: 'director-loop' }],
    },
  },
  'vip-off': {
    title: 'The standby lacks the VIP on lo, although the active director sends clients there',
    topology: inGuest(shape),
    cause: { lvs2: 'ip address del 192.0.2.10/32 dev lo' },
    clients: 'fail',
    expect: {
      state: 'CRITICAL',
      rule: 'vip-not-bound',
      on: 'lvs2',
      alarms: [{ by: 'lvs2: check_lvs_realserver', state: 'CRITICAL', rule: 'vip-not-bound' }],
    },
  },
}
