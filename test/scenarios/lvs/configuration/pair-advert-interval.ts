import { copyToMonitor, edit, reload, restore } from '../../../lab/topologies/lvs/edits.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** With VRRP version 3 the BACKUP uses the interval of the MASTER, and logs it. */
export const scenario: LvsScenario = {
  title: 'advert_int differs between the directors',
  topology: lvs(),
  cause: [edit('d2', 's/advert_int 1/advert_int 2/'), reload('d2'), copyToMonitor],
  clients: 'are served',
  expect: {
    state: 'WARNING',
    rule: 'pair-advert-interval-v3',
    alarms: [
      {
        by: 'pair',
        rule: 'pair-advert-interval-v3',
        state: 'WARNING',
        names: ['advert_int 1', '2'],
        within: 3,
      },
      {
        by: 'director d2',
        rule: 'log-errors',
        state: 'WARNING',
        names: ['advert_int', '1000 ms', '2000 ms'],
        within: 8,
      },
    ],
    quiet: near.configuration,
  },
  reader: { byHand: 'repair' },
  repair: [...restore('d2'), copyToMonitor],
}
