import { edit, reload, restore } from '../../../lab/topologies/lvs/edits.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** keepalived falls back to another scheduler, and the kernel has the same one: only the file shows the mistake. */
export const scenario: LvsScenario = {
  title: 'lb_algo is misspelled, and keepalived uses another scheduler',
  topology: lvs(),
  cause: [edit('d1', 's/lb_algo wrr/lb_allgo wrr/'), reload('d1')],
  clients: 'are served',
  expect: {
    state: 'WARNING',
    rule: 'unknown-keyword',
    on: 'd1',
    alarms: [
      {
        by: 'config d1',
        rule: 'unknown-keyword',
        state: 'WARNING',
        names: ['lb_allgo', '192.0.2.10 8000'],
        advice: 'lb_algo',
        within: 3,
      },
      {
        by: 'director d1',
        rule: 'log-errors',
        state: 'WARNING',
        names: ["Unknown keyword 'lb_allgo'"],
        within: 5,
      },
    ],
    quiet: near.configuration,
  },
  reader: { byHand: 'repair' },
  repair: restore('d1'),
}
