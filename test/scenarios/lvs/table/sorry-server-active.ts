import { openPort, refusePort } from '../../../lab/topologies/lvs/edits.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** Clients get a page, so a check that only expects an answer reports nothing. */
export const scenario: LvsScenario = {
  title: 'all real servers of a virtual server fail, and its sorry server answers',
  topology: lvs({ port: 8000 }),
  cause: refusePort(['r1', 'r2'], 8000),
  clients: 'are served',
  expect: {
    state: 'CRITICAL',
    rule: 'sorry-server-active',
    on: 'd1',
    alarms: [
      {
        by: 'drift d1',
        rule: 'sorry-server-active',
        state: 'CRITICAL',
        names: ['192.0.2.10:8000 TCP', '192.0.2.23:8000', '192.0.2.21:8000', '192.0.2.22:8000'],
        before: ['real-server-missing'],
        within: 12,
      },
      {
        by: 'drift d2',
        rule: 'sorry-server-active',
        state: 'CRITICAL',
        names: ['192.0.2.10:8000 TCP', '192.0.2.23:8000'],
        before: ['real-server-missing'],
        within: 12,
      },
    ],
    quiet: near.table,
  },
  repair: openPort(['r1', 'r2'], 8000),
}
