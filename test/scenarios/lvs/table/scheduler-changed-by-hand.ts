import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

const put = 'ipvsadm -E -t 192.0.2.10:8000 -s wrr'

export const scenario: LvsScenario = {
  title: 'the scheduler of a virtual server is changed with ipvsadm',
  topology: lvs(),
  cause: [{ d1: 'ipvsadm -E -t 192.0.2.10:8000 -s rr' }],
  clients: 'are served',
  expect: {
    state: 'WARNING',
    rule: 'scheduler-differs',
    on: 'd1',
    alarms: [
      {
        by: 'drift d1',
        rule: 'scheduler-differs',
        state: 'WARNING',
        names: ['192.0.2.10:8000 TCP', 'rr', 'wrr'],
        advice: put,
        within: 3,
      },
    ],
    quiet: near.table,
  },
  repair: [{ d1: put }],
}
