import { inBothTables } from '../../../lab/topologies/lvs/alarms.ts'
import { openPort, refusePort } from '../../../lab/topologies/lvs/edits.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** With inhibit_on_failure it stays in the IPVS table, with weight 0. */
export const scenario: LvsScenario = {
  title: 'a real server with inhibit_on_failure fails',
  topology: lvs({ port: 8080 }),
  cause: refusePort(['r1'], 8080),
  clients: 'are served',
  expect: {
    state: 'WARNING',
    rule: 'real-server-inhibited',
    on: 'd1',
    alarms: [
      ...inBothTables({
        rule: 'real-server-inhibited',
        state: 'WARNING',
        names: ['192.0.2.10:8080 TCP', '192.0.2.21:8080', '1 of 2'],
        within: 12,
      }),
    ],
    quiet: near.table,
  },
  repair: openPort(['r1'], 8080),
}
