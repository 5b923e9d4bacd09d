import { inBothTables } from '../../../lab/topologies/lvs/alarms.ts'
import { startService, stopService } from '../../../lab/topologies/lvs/cluster.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

export const scenario: LvsScenario = {
  title: 'the only real server of a virtual server is stopped',
  topology: lvs({ port: 8081 }),
  cause: [{ n1: stopService }],
  clients: 'fail',
  expect: {
    state: 'CRITICAL',
    rule: 'service-down',
    on: 'n1',
    consequence: { rule: 'no-real-server', on: 'd1' },
    alarms: [
      ...inBothTables({
        rule: 'no-real-server',
        state: 'CRITICAL',
        names: [/198\.51\.100\.31|2001:db8:1::31/],
        within: 12,
      }),
      { by: 'real server n1', rule: 'service-down', state: 'CRITICAL', names: ['80'], within: 3 },
      { by: 'by NAT', rule: 'refused', state: 'CRITICAL', names: ['192.0.2.10'], within: 12 },
    ],
    quiet: near.table,
  },
  reader: { byHand: 'repair' },
  repair: [{ n1: startService() }],
}
