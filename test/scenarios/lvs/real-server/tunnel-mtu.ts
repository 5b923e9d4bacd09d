import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** No harm until a packet is too large for the path. */
export const scenario: LvsScenario = {
  title: 'tunl0 of a real server has the same MTU as eth0, which leaves no room for the outer header',
  topology: lvs(),
  cause: [{ r1: 'ip link set tunl0 mtu 1500' }],
  expect: {
    state: 'WARNING',
    rule: 'mtu',
    on: 'r1',
    alarms: [
      {
        by: 'real server r1',
        rule: 'mtu',
        state: 'WARNING',
        names: ['tunl0', '1500', '1480'],
        advice: 'ip link set tunl0 mtu 1480',
        within: 3,
      },
    ],
    quiet: near.realServer,
  },
  repair: [{ r1: 'ip link set tunl0 mtu 1480' }],
}
