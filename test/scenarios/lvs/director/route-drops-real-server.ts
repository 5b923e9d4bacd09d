import { aQuarterOf8, ifTheyReachIt } from '../../../lab/topologies/lvs/clients.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** keepalived cannot even open a socket for its health checks, so it leaves the real server in the table. */
export const scenario: LvsScenario = {
  title: 'a tool that bans addresses adds a blackhole route for a real server to the active director',
  topology: lvs(),
  cause: [{ d1: 'ip route add blackhole 192.0.2.22/32' }],
  clients: 'fail',
  expect: {
    state: 'CRITICAL',
    rule: 'real-server-unroutable',
    on: 'd1',
    alarms: [
      {
        by: 'director d1',
        rule: 'real-server-unroutable',
        state: 'CRITICAL',
        names: ['192.0.2.22', 'blackhole'],
        advice: 'ip route del blackhole 192.0.2.22/32',
        within: 5,
      },
      { by: 'web IPv4', rule: 'vip-failed', state: 'CRITICAL', names: [aQuarterOf8], within: 3 },
    ],
    quiet: near.director,
    mayAlarm: {
      ...ifTheyReachIt('unreachable'),
      'drift d1': ['real-server-missing'],
      'with sorry server': ['connections-failed'],
      'by tunnel': ['connections-failed'],
    },
  },
  repair: [{ d1: 'ip route del blackhole 192.0.2.22/32' }],
}
