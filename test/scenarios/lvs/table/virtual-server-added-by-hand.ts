import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

const put = 'ipvsadm -D -t 192.0.2.10:9000'

export const scenario: LvsScenario = {
  title: 'a virtual server is added with ipvsadm, but not in keepalived.conf',
  topology: lvs(),
  cause: [{ d1: 'ipvsadm -A -t 192.0.2.10:9000 -s rr\nipvsadm -a -t 192.0.2.10:9000 -r 192.0.2.24 -g' }],
  clients: 'are served',
  expect: {
    state: 'WARNING',
    rule: 'virtual-server-stray',
    on: 'd1',
    alarms: [
      {
        by: 'drift d1',
        rule: 'virtual-server-stray',
        state: 'WARNING',
        names: ['192.0.2.10:9000 TCP', '1 real server'],
        advice: put,
        within: 3,
      },
    ],
    quiet: near.table,
  },
  repair: [{ d1: put }],
}
