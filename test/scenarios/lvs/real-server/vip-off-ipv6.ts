import { aQuarterOf8 } from '../../../lab/topologies/lvs/clients.ts'
import { vips } from '../../../lab/topologies/lvs/network.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near, watchWeb6 } from '../../../lab/topologies/lvs/watches.ts'

export const scenario: LvsScenario = {
  title: 'the IPv6 VIP is removed from a real server while its service is still running',
  topology: lvs({ watch: { 'web IPv6 and its real servers': watchWeb6 } }),
  cause: [{ r1: `ip address del ${vips.web6}/128 dev lo` }],
  clients: 'fail',
  expect: {
    state: 'CRITICAL',
    rule: 'vip-not-bound',
    on: 'r1',
    alarms: [
      {
        by: 'real server r1',
        rule: 'vip-not-bound',
        state: 'CRITICAL',
        names: [vips.web6],
        advice: `ip address add ${vips.web6}/128 dev lo`,
        within: 3,
      },
      {
        by: 'web IPv6 and its real servers',
        rule: 'vip-failed',
        state: 'CRITICAL',
        names: [aQuarterOf8, 'all 4 real servers'],
        advice: `check_lvs_realserver --firewall --vip ${vips.web6}`,
        within: 3,
      },
    ],
    quiet: near.realServer,
    // Without an exact share: two watches use this VIP, and the scheduler counts the connections of both.
    mayAlarm: { 'web IPv6': ['connections-failed'] },
  },
  repair: [{ r1: `ip address add ${vips.web6}/128 dev lo nodad` }],
}
