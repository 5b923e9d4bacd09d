import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

const put = 'ipvsadm -E -t 192.0.2.10:8080 -s wlc -p 60'

/** This happens if somebody changes the scheduler with ipvsadm, but does not repeat the persistence. */
export const scenario: LvsScenario = {
  title: 'the persistence of a virtual server is removed with ipvsadm',
  topology: lvs(),
  cause: [{ d1: 'ipvsadm -E -t 192.0.2.10:8080 -s wlc' }],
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
        names: ['192.0.2.10:8080 TCP', '60 s'],
        advice: put,
        within: 3,
      },
    ],
    quiet: near.table,
  },
  repair: [{ d1: put }],
}
