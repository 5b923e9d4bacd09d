import { copyToMonitor, edit, reload, restore } from '../../../lab/topologies/lvs/edits.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** No harm yet. But if only one instance fails over, for example because of a cable, the gateway stays on the other director. */
export const scenario: LvsScenario = {
  title: 'an instance is missing from the sync group on one director',
  topology: lvs(),
  cause: [edit('d2', '/^ *VI_GATEWAY$/d'), reload('d2'), copyToMonitor],
  clients: 'are served',
  expect: {
    state: 'WARNING',
    rule: 'pair-sync-group',
    alarms: [
      {
        by: 'pair',
        rule: 'pair-sync-group',
        state: 'WARNING',
        names: ['VI_GATEWAY', 'VI_GATEWAY6', 'VI_WEB', 'VI_WEB6'],
        advice: 'vrrp_sync_group',
        within: 3,
      },
    ],
    quiet: near.configuration,
  },
  reader: { byHand: 'repair' },
  repair: [...restore('d2'), copyToMonitor],
}
