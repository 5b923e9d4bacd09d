import { aQuarterOf8, ifTheyReachIt } from '../../../lab/topologies/lvs/clients.ts'
import { awaitDirector, isComplete, startService, stopService } from '../../../lab/topologies/lvs/cluster.ts'
import { addressOf, vips } from '../../../lab/topologies/lvs/network.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

const [rip, rip6] = [addressOf('r1'), addressOf('r1', 6)]

/** The health checks pass: they use the own address of the real server. */
export const scenario: LvsScenario = {
  title: 'the service of a real server listens only on the own addresses of the server, not on the VIPs',
  topology: lvs(),
  cause: [
    { r1: `${stopService}${startService(rip)}mv /run/service.pid /run/other.pid\n${startService(rip6)}` },
    // The directors notice that the service is running again.
    { d1: 'sleep 4' },
    awaitDirector('d1', isComplete),
    awaitDirector('d2', isComplete),
  ],
  clients: 'fail',
  expect: {
    state: 'CRITICAL',
    rule: 'service-not-on-vip',
    on: 'r1',
    alarms: [
      {
        by: 'real server r1',
        rule: 'service-not-on-vip',
        state: 'CRITICAL',
        names: [rip, vips.web],
        within: 3,
      },
      {
        by: 'web IPv4',
        rule: 'vip-failed',
        state: 'CRITICAL',
        names: [aQuarterOf8, 'all 4 real servers'],
        advice: `check_lvs_realserver --firewall --vip ${vips.web} -p 80`,
        within: 3,
      },
      {
        by: 'web IPv6',
        rule: 'connections-failed',
        state: 'CRITICAL',
        names: [aQuarterOf8],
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
    mayAlarm: ifTheyReachIt('refused'),
  },
  reader: { byHand: 'repair' },
  repair: [{ r1: `${stopService}kill $(cat /run/other.pid)\nsleep 0.5\n${startService()}` }],
}
