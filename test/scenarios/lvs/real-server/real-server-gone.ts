import { inBothTables } from '../../../lab/topologies/lvs/alarms.ts'
import { ifTheyReachIt } from '../../../lab/topologies/lvs/clients.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

export const scenario: LvsScenario = {
  title: 'the cable of a real server is unplugged',
  topology: lvs(),
  cause: [{ lab: 'ip link set outer-r1 down' }],
  clients: 'are served',
  expect: {
    state: 'CRITICAL',
    rule: 'no-reply',
    on: 'r1',
    alarms: [
      { by: 'host r1', rule: 'no-reply', state: 'CRITICAL', names: ['192.0.2.21'], within: 3 },
      {
        by: 'real server r1',
        rule: 'link-down',
        state: 'CRITICAL',
        names: ['eth0', '192.0.2.21'],
        within: 3,
      },
      ...inBothTables({
        rule: 'real-server-missing',
        state: 'WARNING',
        names: [/192\.0\.2\.21|2001:db8::21/],
        within: 14,
      }),
      {
        by: 'web IPv4',
        rule: 'realserver-failed',
        state: 'WARNING',
        names: ['1 of 4 real servers', '192.0.2.21:80'],
        within: 14,
        // Until the directors have removed it.
        before: ['vip-failed'],
      },
    ],
    quiet: near.realServer,
    mayAlarm: ifTheyReachIt('no-answer', 'unreachable'),
  },
  repair: [{ lab: 'ip link set outer-r1 up' }],
}
