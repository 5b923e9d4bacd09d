import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

const put = 'ipvsadm -e -t [2001:db8::10]:80 -r [2001:db8::24]:80 -g -w 1'

/** This was done for maintenance and then forgotten: the real server gets no new connections. */
export const scenario: LvsScenario = {
  title: 'a real server is drained with ipvsadm, and stays drained',
  topology: lvs(),
  cause: [{ d1: 'ipvsadm -e -t [2001:db8::10]:80 -r [2001:db8::24]:80 -g -w 0' }],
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
        names: ['[2001:db8::10]:80 TCP', '[2001:db8::24]:80', '3 of 4'],
        advice: put,
        within: 3,
      },
    ],
    quiet: near.table,
  },
  repair: [{ d1: put }],
}
