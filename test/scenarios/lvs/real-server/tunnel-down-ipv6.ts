import { vips } from '../../../lab/topologies/lvs/network.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { byTunnel6, near } from '../../../lab/topologies/lvs/watches.ts'

export const scenario: LvsScenario = {
  title: 'ip6tnl0 is down on a real server behind an IPv6 tunnel',
  topology: lvs({ watch: { 'by tunnel of IPv6': byTunnel6 } }),
  cause: [{ r1: 'ip link set ip6tnl0 down' }],
  expect: {
    state: 'CRITICAL',
    rule: 'tunnel-down',
    on: 'r1',
    alarms: [
      {
        by: 'real server r1',
        rule: 'tunnel-down',
        state: 'CRITICAL',
        names: ['ip6tnl0', vips.web6],
        advice: 'ip link set ip6tnl0 up',
        within: 3,
      },
      {
        by: 'by tunnel of IPv6',
        rule: 'connections-failed',
        state: 'CRITICAL',
        names: [`[${vips.web6}]:8082`],
        within: 3,
      },
    ],
    quiet: near.realServer,
  },
  repair: [{ r1: 'ip link set ip6tnl0 up' }],
}
