import { vips } from '../../../lab/topologies/lvs/network.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { byNat6, near } from '../../../lab/topologies/lvs/watches.ts'

export const scenario: LvsScenario = {
  title: 'a real server behind NAT has no default route for IPv6',
  topology: lvs({ watch: { 'by NAT over IPv6': byNat6 } }),
  cause: [{ n1: 'ip -6 route del default' }],
  clients: 'fail',
  expect: {
    state: 'CRITICAL',
    rule: 'gateway',
    on: 'n1',
    alarms: [
      {
        by: 'real server n1',
        rule: 'gateway',
        state: 'WARNING',
        names: ['IPv6'],
        advice: `ip -6 route add default via ${vips.gateway6}`,
        within: 3,
      },
      {
        by: 'by NAT over IPv6',
        rule: 'no-answer',
        state: 'CRITICAL',
        names: [`[${vips.web6}]:8081`],
        within: 3,
      },
    ],
    quiet: near.realServer,
  },
  repair: [{ n1: `ip -6 route add default via ${vips.gateway6}` }],
}
