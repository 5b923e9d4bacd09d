import { inBothTables } from '../../../lab/topologies/lvs/alarms.ts'
import { startService, stopService } from '../../../lab/topologies/lvs/cluster.ts'
import { vips } from '../../../lab/topologies/lvs/network.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** The directors have noticed that the service is running again. */
const settled = 'sleep 5'

export const scenario: LvsScenario = {
  title: 'the service of a real server listens only on IPv4',
  topology: lvs(),
  cause: [{ r1: `${stopService}${startService('0.0.0.0')}` }, { d1: settled }],
  expect: {
    state: 'CRITICAL',
    rule: 'service-not-on-vip',
    on: 'r1',
    alarms: [
      {
        by: 'real server r1',
        rule: 'service-not-on-vip',
        state: 'CRITICAL',
        names: ['IPv4', vips.web6],
        within: 3,
      },
      ...inBothTables({
        rule: 'real-server-missing',
        state: 'WARNING',
        names: ['2001:db8::21'],
        within: 12,
      }),
    ],
    quiet: near.realServer,
  },
  reader: { byHand: 'repair' },
  repair: [{ r1: `${stopService}${startService()}` }],
}
