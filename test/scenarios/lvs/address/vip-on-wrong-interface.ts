import { edit, reload, restore } from '../../../lab/topologies/lvs/edits.ts'
import { vipsMayMove } from '../../../lab/topologies/lvs/failover.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

export const scenario: LvsScenario = {
  title: 'after an edit, the active director has the IPv6 VIP on the interface of the inner network',
  topology: lvs(),
  cause: [
    edit('d1', 's|^ *2001:db8::10/128$|& dev eth1|'),
    reload('d1'),
    { m: 'ip -6 neighbour flush dev eth0' },
  ],
  clients: 'fail',
  expect: {
    state: 'CRITICAL',
    rule: 'vip-misplaced',
    on: 'd1',
    alarms: [
      {
        by: 'director d1',
        rule: 'vip-misplaced',
        state: 'CRITICAL',
        names: ['2001:db8::10', 'eth1'],
        within: 15,
      },
    ],
    quiet: near.address,
    mayAlarm: vipsMayMove,
  },
  repair: restore('d1'),
}
