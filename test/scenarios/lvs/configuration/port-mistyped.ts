import { edit, reload, restore } from '../../../lab/topologies/lvs/edits.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** Direct routing cannot change ports. So only the health check uses the wrong port, and fails. */
export const scenario: LvsScenario = {
  title: 'a real server for direct routing has a wrong port in keepalived.conf',
  topology: lvs(),
  cause: [edit('d1', 's/real_server 192.0.2.22 80 /real_server 192.0.2.22 81 /'), reload('d1')],
  clients: 'are served',
  expect: {
    state: 'WARNING',
    rule: 'port-mismatch',
    on: 'd1',
    alarms: [
      {
        by: 'config d1',
        rule: 'port-mismatch',
        state: 'WARNING',
        names: ['192.0.2.22 81', '192.0.2.10 80'],
        advice: 'port 80',
        within: 3,
      },
      {
        by: 'drift d1',
        rule: 'real-server-missing',
        state: 'WARNING',
        names: ['192.0.2.22'],
        advice: 'HTTP_GET on port 81',
        within: 12,
      },
    ],
    quiet: near.configuration,
  },
  reader: { byHand: 'repair' },
  repair: restore('d1'),
}
