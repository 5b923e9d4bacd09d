import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

const put = 'ipvsadm -d -t [2001:db8::10]:8082 -r [2001:db8::23]:8082'

/** It has no health check. */
export const scenario: LvsScenario = {
  title: 'a real server is added with ipvsadm, but not in keepalived.conf',
  topology: lvs(),
  cause: [{ d1: 'ipvsadm -a -t [2001:db8::10]:8082 -r [2001:db8::23]:8082 -i -w 1' }],
  clients: 'are served',
  expect: {
    state: 'WARNING',
    rule: 'real-server-stray',
    on: 'd1',
    alarms: [
      {
        by: 'drift d1',
        rule: 'real-server-stray',
        state: 'WARNING',
        names: ['[2001:db8::10]:8082 TCP', '[2001:db8::23]:8082'],
        advice: put,
        within: 3,
      },
    ],
    quiet: near.table,
  },
  repair: [{ d1: put }],
}
