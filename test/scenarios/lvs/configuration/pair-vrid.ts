import { copyToMonitor, edit, reload, restore } from '../../../lab/topologies/lvs/edits.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** A sync group moves as a whole: the instances that still receive adverts prevent a second MASTER. */
export const scenario: LvsScenario = {
  title: 'virtual_router_id of an instance differs between the directors',
  topology: lvs(),
  cause: [edit('d2', 's/virtual_router_id 51/virtual_router_id 61/'), reload('d2'), copyToMonitor],
  expect: {
    state: 'CRITICAL',
    rule: 'pair-vrid',
    alarms: [
      {
        by: 'pair',
        rule: 'pair-vrid',
        state: 'CRITICAL',
        names: ['VI_WEB', 'virtual_router_id 51', '61'],
        within: 3,
      },
    ],
    quiet: near.configuration,
  },
  reader: { byHand: 'repair' },
  repair: [...restore('d2'), copyToMonitor],
}
