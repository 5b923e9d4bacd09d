import { copyToMonitor, edit, reload, restore } from '../../../lab/topologies/lvs/edits.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near, watches } from '../../../lab/topologies/lvs/watches.ts'

/** Nobody has chosen the MASTER: advice, and a WARNING for those who want one. */
export const scenario: LvsScenario = {
  title: 'both directors have the same priority',
  topology: lvs({ watch: { 'strict pair': { ...watches.pair, argv: [...watches.pair.argv, '--strict'] } } }),
  cause: [edit('d2', 's/priority 100/priority 150/'), reload('d2'), copyToMonitor],
  clients: 'are served',
  expect: {
    state: 'WARNING',
    rule: 'pair-priority',
    alarms: [
      {
        by: 'strict pair',
        rule: 'pair-priority',
        state: 'WARNING',
        names: ['priority 150'],
        within: 3,
      },
    ],
    quiet: near.configuration,
  },
  reader: { byHand: 'repair' },
  repair: [...restore('d2'), copyToMonitor],
}
