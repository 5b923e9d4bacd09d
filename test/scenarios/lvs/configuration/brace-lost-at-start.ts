import { bracesLogged } from '../../../lab/topologies/lvs/alarms.ts'
import { restartKeepalived } from '../../../lab/topologies/lvs/changes.ts'
import { edit, restore } from '../../../lab/topologies/lvs/edits.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** The children of keepalived count braces to skip global_defs, and reach the end of the file: keepalived runs but does nothing. */
export const scenario: LvsScenario = {
  title: 'the closing brace of global_defs is missing, and keepalived is started',
  topology: lvs(),
  cause: [edit('d1', '/lvs_sync_daemon/{n;d}'), { d1: restartKeepalived }],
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
        names: ['global_defs', 'line 2'],
        advice: 'line 10',
        within: 3,
      },
      bracesLogged,
      {
        by: 'drift d1',
        rule: 'config-error',
        state: 'UNKNOWN',
        names: [':2:1', 'global_defs'],
        within: 5,
      },
    ],
    quiet: near.configuration,
  },
  reader: { byHand: 'repair' },
  repair: restore('d1'),
}
