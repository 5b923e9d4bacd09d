import { servicesMayFail } from '../../../lab/topologies/lvs/failover.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

const route = 'ip route replace 192.0.2.0/24 dev eth0 proto kernel scope link src'

export const scenario: LvsScenario = {
  title: 'the VIP is the source address of the active director, so the real servers drop its health checks',
  topology: lvs(),
  cause: { d1: `${route} 192.0.2.10` },
  clients: 'fail',
  expect: {
    state: 'CRITICAL',
    rule: 'real-server-unroutable',
    on: 'd1',
    alarms: [
      {
        by: 'director d1',
        rule: 'real-server-unroutable',
        // It is CRITICAL only until keepalived has removed the real servers.
        state: 'WARNING',
        names: ['192.0.2.10', 'source'],
        within: 30,
      },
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
  repair: { d1: `${route} 192.0.2.2` },
  knownMiss: 'the cause is unknown',
}
