import { aQuarterOf8 } from '../../../lab/topologies/lvs/clients.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

const rip = '192.0.2.24:80'

/**
 * Its health check passes, so the directors still send a quarter of all clients to it. The usual plugins make only one
 * connection, and it succeeds three times out of four.
 */
export const scenario: LvsScenario = {
  title: 'one of four real servers returns errors for all pages except its health page',
  topology: lvs(),
  cause: [{ r4: 'echo 500 >/run/mode' }],
  clients: 'fail',
  expect: {
    state: 'CRITICAL',
    rule: 'vip-failed',
    alarms: [
      {
        by: 'web IPv4',
        rule: 'vip-failed',
        state: 'CRITICAL',
        names: [aQuarterOf8, '500', '1 of 4 real servers', rip],
        within: 6,
      },
      {
        by: 'web IPv6',
        rule: 'connections-failed',
        state: 'CRITICAL',
        names: [aQuarterOf8, '500'],
        within: 6,
      },
    ],
    quiet: near.service,
  },
  repair: [{ r4: 'echo well >/run/mode' }],
}
