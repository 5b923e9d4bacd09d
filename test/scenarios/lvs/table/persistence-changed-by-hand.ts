import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

const put = 'ipvsadm -E -t 192.0.2.10:8080 -s wlc -p 60'

/** /proc shows it in a time unit of the kernel. */
export const scenario: LvsScenario = {
  title: 'the persistence of a virtual server is made longer with ipvsadm',
  topology: lvs(),
  cause: [{ d1: 'ipvsadm -E -t 192.0.2.10:8080 -s wlc -p 600' }],
  clients: 'are served',
  expect: {
    state: 'WARNING',
    rule: 'persistence-differs',
    on: 'd1',
    alarms: [
      {
        by: 'drift d1',
        rule: 'persistence-differs',
        state: 'WARNING',
        names: ['192.0.2.10:8080 TCP', '600 s', '60 s'],
        advice: put,
        within: 3,
      },
    ],
    quiet: near.table,
  },
  repair: [{ d1: put }],
}
