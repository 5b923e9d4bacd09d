import { copyToMonitor, edit, reload, restore } from '../../../lab/topologies/lvs/edits.ts'
import { servicesMayFail } from '../../../lab/topologies/lvs/failover.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/**
 * The directors ignore each other's adverts. After the fix no director announces the VIPs, because the first one never
 * stopped being MASTER. So hosts that use the second one must forget its MAC.
 */
export const scenario: LvsScenario = {
  title: 'virtual_router_id differs between the directors, and both become MASTER',
  topology: lvs(),
  cause: [edit('d2', 's/virtual_router_id 5/virtual_router_id 6/'), reload('d2'), copyToMonitor],
  expect: {
    state: 'CRITICAL',
    rule: 'pair-vrid',
    alarms: [
      {
        by: 'pair',
        rule: 'pair-vrid',
        state: 'CRITICAL',
        names: ['virtual_router_id 51', '61'],
        within: 3,
      },
      {
        by: 'conflict',
        rule: 'split-brain',
        state: 'CRITICAL',
        names: ['d1', 'd2'],
        within: 15,
      },
    ],
    quiet: near.configuration,
    mayAlarm: servicesMayFail,
  },
  reader: { byHand: 'repair' },
  repair: [
    ...restore('d2'),
    copyToMonitor,
    ...(['m', 'n1'] as const).map(on => ({ [on]: 'ip neigh flush dev eth0' })),
  ],
}
