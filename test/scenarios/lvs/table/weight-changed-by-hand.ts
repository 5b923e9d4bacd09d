import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

const put = 'ipvsadm -e -t 192.0.2.10:8080 -r 192.0.2.21:8080 -g -w 3'

export const scenario: LvsScenario = {
  title: 'the weight of a real server is changed with ipvsadm',
  topology: lvs(),
  cause: [{ d1: 'ipvsadm -e -t 192.0.2.10:8080 -r 192.0.2.21:8080 -g -w 30' }],
  clients: 'are served',
  expect: {
    state: 'WARNING',
    rule: 'weight-differs',
    on: 'd1',
    alarms: [
      {
        by: 'drift d1',
        rule: 'weight-differs',
        state: 'WARNING',
        names: ['192.0.2.10:8080 TCP', '192.0.2.21:8080', '30'],
        advice: put,
        within: 3,
      },
    ],
    quiet: near.table,
  },
  repair: [{ d1: put }],
}
