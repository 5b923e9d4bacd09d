import { bracesLogged } from '../../../lab/topologies/lvs/alarms.ts'
import { edit, reload, restore } from '../../../lab/topologies/lvs/edits.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** The next real server is lost, but none of the others is down: a check that counts failed servers reports nothing. */
export const scenario: LvsScenario = {
  title: 'the closing brace of a real_server is missing, and keepalived reloads',
  topology: lvs(),
  cause: [edit('d1', '/real_server 192.0.2.21 80 /,/real_server 192.0.2.22 80 /{/^    }/d}'), reload('d1')],
  clients: 'are served',
  expect: {
    state: 'CRITICAL',
    rule: 'missing-brace',
    on: 'd1',
    alarms: [
      {
        by: 'config d1',
        rule: 'missing-brace',
        state: 'CRITICAL',
        names: ['real_server 192.0.2.21 80', 'line 73', 'real_server 192.0.2.22 80', 'line 83'],
        advice: 'line 83',
        within: 3,
      },
      bracesLogged,
      {
        by: 'drift d1',
        rule: 'config-error',
        state: 'UNKNOWN',
        names: ['real_server 192.0.2.22 80'],
        within: 5,
      },
    ],
    quiet: near.configuration,
  },
  reader: { byHand: 'repair' },
  repair: restore('d1'),
}
