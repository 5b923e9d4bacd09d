import { vips } from '../../../lab/topologies/lvs/network.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

const route = '192.0.2.0/24 via 198.51.100.3'

/** The default route is right, and the health checks pass. */
export const scenario: LvsScenario = {
  title: 'a real server behind NAT has a special route for the network of the clients, past the director',
  topology: lvs({ port: 8081 }),
  cause: [{ n1: `ip route add ${route}` }],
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
        names: ['198.51.100.3', vips.gateway],
        advice: `ip route del ${route} dev eth0`,
        within: 3,
      },
      { by: 'by NAT', rule: 'no-answer', state: 'CRITICAL', names: [`${vips.web}:8081`], within: 3 },
    ],
    quiet: near.realServer,
  },
  repair: [{ n1: `ip route del ${route}` }],
}
