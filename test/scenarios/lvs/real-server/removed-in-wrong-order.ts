import { aQuarterOf8, ifTheyReachIt } from '../../../lab/topologies/lvs/clients.ts'
import { vips } from '../../../lab/topologies/lvs/network.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** The directors still send clients to it: their health checks use the own address of the real server. */
export const scenario: LvsScenario = {
  title: 'a real server is removed in the wrong order: its VIP is removed while its service is still running',
  topology: lvs(),
  cause: [{ r1: `ip address del ${vips.web}/32 dev lo` }],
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
        names: [vips.web],
        advice: `ip address add ${vips.web}/32 dev lo`,
        within: 3,
      },
      {
        by: 'web IPv4',
        rule: 'vip-failed',
        state: 'CRITICAL',
        names: [aQuarterOf8, 'all 4 real servers'],
        advice: `check_lvs_realserver --firewall --vip ${vips.web}`,
        within: 3,
      },
      {
        by: 'with sorry server',
        rule: 'connections-failed',
        state: 'CRITICAL',
        names: [`${vips.web}:8000`],
        within: 3,
      },
      {
        by: 'by tunnel',
        rule: 'connections-failed',
        state: 'CRITICAL',
        names: [`${vips.web}:8082`],
        within: 3,
      },
    ],
    quiet: near.realServer,
    mayAlarm: ifTheyReachIt('no-answer'),
  },
  repair: [{ r1: `ip address add ${vips.web}/32 dev lo` }],
}
