import { openPort, refusePort } from '../../../lab/topologies/lvs/edits.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

const broken = ['r2', 'r3', 'r4'] as const
const down = ['192.0.2.22:80', '192.0.2.23:80', '192.0.2.24:80']

/** The last real server still works, and has the whole load. */
export const scenario: LvsScenario = {
  title: 'three of four real servers fail, but the quorum is two',
  topology: lvs(),
  cause: refusePort(broken, 80),
  clients: 'are served',
  expect: {
    state: 'CRITICAL',
    rule: 'quorum-lost',
    on: 'd1',
    alarms: [
      {
        by: 'drift d1',
        rule: 'quorum-lost',
        state: 'CRITICAL',
        names: ['192.0.2.10:80 TCP', ...down],
        before: ['real-server-missing'],
        within: 12,
      },
      {
        by: 'drift d2',
        rule: 'quorum-lost',
        state: 'CRITICAL',
        names: ['192.0.2.10:80 TCP', ...down],
        before: ['real-server-missing'],
        within: 12,
      },
      {
        by: 'web IPv4',
        rule: 'realserver-failed',
        state: 'WARNING',
        names: ['192.0.2.22', '192.0.2.23', '192.0.2.24'],
        before: ['connections-failed', 'vip-failed'],
        within: 12,
      },
    ],
    quiet: near.table,
  },
  repair: openPort(broken, 80),
}
