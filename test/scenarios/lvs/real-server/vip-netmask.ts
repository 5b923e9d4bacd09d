import { inBothTables } from '../../../lab/topologies/lvs/alarms.ts'
import { ifTheyReachIt } from '../../../lab/topologies/lvs/clients.ts'
import { vips } from '../../../lab/topologies/lvs/network.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** With /24 on lo, the host takes all addresses of this network for its own, and cannot answer its neighbours. */
export const scenario: LvsScenario = {
  title: 'the VIP on lo of a real server has the prefix /24 instead of /32',
  topology: lvs(),
  cause: [{ r1: `ip address del ${vips.web}/32 dev lo\nip address add ${vips.web}/24 dev lo` }],
  clients: 'are served',
  expect: {
    // Nobody can ask its agent any more.
    state: 'CRITICAL',
    rule: 'no-reply',
    on: 'r1',
    alarms: [
      {
        by: 'real server r1',
        rule: 'vip-netmask',
        state: 'CRITICAL',
        names: [vips.web, '24', '32', '192.0.2.0/24'],
        advice: `ip address add ${vips.web}/32 dev lo && ip address del ${vips.web}/24 dev lo`,
        within: 3,
      },
      { by: 'host r1', rule: 'no-reply', state: 'CRITICAL', names: ['192.0.2.21'], within: 3 },
      ...inBothTables({
        rule: 'real-server-missing',
        state: 'WARNING',
        names: ['192.0.2.21'],
        within: 14,
      }),
      {
        by: 'web IPv4',
        rule: 'realserver-failed',
        state: 'WARNING',
        names: ['192.0.2.21:80'],
        within: 14,
        // Until the directors have removed it.
        before: ['vip-failed'],
      },
    ],
    quiet: near.realServer,
    mayAlarm: ifTheyReachIt('no-answer'),
  },
  repair: [{ r1: `ip address add ${vips.web}/32 dev lo && ip address del ${vips.web}/24 dev lo` }],
}
