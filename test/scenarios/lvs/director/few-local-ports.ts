import { servicesMayFail } from '../../../lab/topologies/lvs/failover.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

export const scenario: LvsScenario = {
  title: 'the active director has no local ports left for its health checks',
  topology: lvs(),
  cause: { d1: 'sysctl -qw net.ipv4.ip_local_port_range="61000 61001"' },
  clients: 'are served',
  expect: {
    state: 'CRITICAL',
    rule: 'few-local-ports',
    on: 'd1',
    alarms: [
      { by: 'director d1', rule: 'few-local-ports', state: 'CRITICAL', names: ['only 2 ports'], within: 30 },
    ],
    quiet: near.director,
    mayAlarm: {
      ...servicesMayFail,
      'drift d1': [
        'real-server-missing',
        'real-server-inhibited',
        'sorry-server-active',
        'quorum-lost',
        'no-real-server',
      ],
    },
  },
  repair: { d1: 'sysctl -qw net.ipv4.ip_local_port_range="32768 60999"' },
}
