import { inBothTables } from '../../../lab/topologies/lvs/alarms.ts'
import { startService, stopService } from '../../../lab/topologies/lvs/cluster.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** IPv4 or IPv6: either can be reported first. */
const rip = /192\.0\.2\.21|2001:db8::21/

/** The health checks of keepalived remove it in time: clients notice nothing, so no other check may report it. */
export const scenario: LvsScenario = {
  title: 'the service of a real server is stopped',
  topology: lvs(),
  cause: [{ r1: stopService }],
  clients: 'are served',
  expect: {
    state: 'CRITICAL',
    rule: 'service-down',
    on: 'r1',
    alarms: [
      { by: 'real server r1', rule: 'service-down', state: 'CRITICAL', names: ['80'], within: 3 },
      ...inBothTables({ rule: 'real-server-missing', state: 'WARNING', names: [rip], within: 12 }),
      {
        by: 'web IPv4',
        rule: 'realserver-failed',
        state: 'WARNING',
        names: ['192.0.2.21:80'],
        within: 12,
        before: ['connections-failed', 'vip-failed'],
      },
      { by: 'host r1', rule: 'refused', state: 'CRITICAL', names: ['192.0.2.21'], within: 3 },
    ],
    quiet: near.realServer,
  },
  reader: { byHand: 'repair' },
  repair: [{ r1: startService() }],
}
