import { vipsMayMove } from '../../../lab/topologies/lvs/failover.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** keepalived gives up its role, and adds all VIPs again within a second: then only the log shows it. */
export const scenario: LvsScenario = {
  title: 'an IPv6 VIP is removed from the active director by hand',
  topology: lvs(),
  cause: [{ d1: 'ip address del 2001:db8::10/128 dev eth0' }],
  expect: {
    state: 'WARNING',
    rule: 'log-errors',
    on: 'd1',
    alarms: [
      {
        by: 'director d1',
        rule: 'log-errors',
        state: 'WARNING',
        names: ['2001:db8::10', 'eth0'],
        within: 3,
      },
    ],
    quiet: near.director,
    mayAlarm: vipsMayMove,
  },
  repair: [],
}
