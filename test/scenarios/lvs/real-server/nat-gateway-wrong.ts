import { vips } from '../../../lab/topologies/lvs/network.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

const [right, wrong] = [`via ${vips.gateway}`, 'via 198.51.100.3']

/** The other director forwards the answers unchanged: clients receive them from a wrong address. */
export const scenario: LvsScenario = {
  title: 'the default route of a real server behind NAT leads to the standby director',
  topology: lvs({ port: 8081 }),
  cause: [{ n1: `ip route replace default ${wrong}` }],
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
        advice: `ip route replace default ${right}`,
        within: 3,
      },
      { by: 'by NAT', rule: 'no-answer', state: 'CRITICAL', names: [`${vips.web}:8081`], within: 3 },
    ],
    quiet: near.realServer,
  },
  repair: [{ n1: `ip route replace default ${right}` }],
}
