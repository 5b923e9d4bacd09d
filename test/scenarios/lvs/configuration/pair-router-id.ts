import { copyToMonitor, edit, reload, restore } from '../../../lab/topologies/lvs/edits.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near, watches } from '../../../lab/topologies/lvs/watches.ts'

/** Mails and SNMP traps of both directors look the same: advice, and a WARNING for those who want one. */
export const scenario: LvsScenario = {
  title: 'both directors have the same router_id',
  topology: lvs({ watch: { 'strict pair': { ...watches.pair, argv: [...watches.pair.argv, '--strict'] } } }),
  cause: [edit('d2', 's/router_id d2/router_id d1/'), reload('d2'), copyToMonitor],
  clients: 'are served',
  expect: {
    state: 'WARNING',
    rule: 'pair-host-name',
    alarms: [
      {
        by: 'strict pair',
        rule: 'pair-host-name',
        state: 'WARNING',
        names: ['router_id', 'd1'],
        within: 3,
      },
    ],
    quiet: near.configuration,
  },
  reader: { byHand: 'repair' },
  repair: [...restore('d2'), copyToMonitor],
}
