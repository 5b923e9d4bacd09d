import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

export const scenario: LvsScenario = {
  title: 'the inner switch port of the standby is not in its VLAN',
  topology: lvs(),
  cause: { lab: 'ip link set inner-d2 nomaster' },
  clients: 'are served',
  expect: {
    state: 'CRITICAL',
    rule: 'link-silent',
    on: 'd2',
    alarms: [{ by: 'director d2', rule: 'link-silent', state: 'CRITICAL', names: ['eth1'], within: 25 }],
    quiet: near.director,
    mayAlarm: {
      'drift d2': [
        'real-server-missing',
        'real-server-inhibited',
        'sorry-server-active',
        'quorum-lost',
        'no-real-server',
      ],
    },
  },
  repair: { lab: 'ip link set inner-d2 master inner', d2: 'ip neigh flush all', n1: 'ip neigh flush all' },
}
