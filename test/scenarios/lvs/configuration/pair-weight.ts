import { copyToMonitor, edit, reload, restore } from '../../../lab/topologies/lvs/edits.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** It has an effect after the next failover. */
export const scenario: LvsScenario = {
  title: 'only one director has a new weight in its configuration',
  topology: lvs(),
  cause: [edit('d2', '1,/weight 3/s/weight 3/weight 30/'), reload('d2'), copyToMonitor],
  clients: 'are served',
  expect: {
    state: 'WARNING',
    rule: 'pair-setting',
    alarms: [
      {
        by: 'pair',
        rule: 'pair-setting',
        state: 'WARNING',
        names: ['192.0.2.21:8080', 'TCP 192.0.2.10:8080', 'weight 3', '30'],
        within: 3,
      },
    ],
    quiet: near.configuration,
  },
  reader: { byHand: 'repair' },
  repair: [...restore('d2'), copyToMonitor],
}
