import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

const setting = 'net.ipv4.vs.expire_quiescent_template'

/** No harm until a real server fails: then its persistent clients still reach it, and get no answer. */
export const scenario: LvsScenario = {
  title:
    'expire_quiescent_template is 0: the kernel still sends persistent clients to a real server with weight 0',
  topology: lvs(),
  cause: [{ d1: `sysctl -qw ${setting}=0` }],
  clients: 'are served',
  expect: {
    state: 'WARNING',
    rule: 'quiescent-template',
    on: 'd1',
    alarms: [
      {
        by: 'director d1',
        rule: 'quiescent-template',
        state: 'WARNING',
        names: ['192.0.2.10 8080', setting],
        advice: `sysctl -w ${setting}=1`,
        within: 3,
      },
    ],
    quiet: near.director,
  },
  repair: [{ d1: `sysctl -qw ${setting}=1` }],
}
