import { vips } from '../../../lab/topologies/lvs/network.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

export const scenario: LvsScenario = {
  title: 'tunl0 is down on a real server behind a tunnel',
  topology: lvs(),
  cause: [{ r1: 'ip link set tunl0 down' }],
  expect: {
    state: 'CRITICAL',
    rule: 'tunnel-down',
    on: 'r1',
    alarms: [
      {
        by: 'real server r1',
        rule: 'tunnel-down',
        state: 'CRITICAL',
        names: ['tunl0', vips.web],
        advice: 'ip link set tunl0 up',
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
  },
  repair: [{ r1: 'ip link set tunl0 up' }],
}
