import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

const put = 'ipvsadm -a -t 192.0.2.10:80 -r 192.0.2.23:80 -g -w 1'

/** keepalived does not notice it, so neither its health checks nor a reload add the real server again. */
export const scenario: LvsScenario = {
  title: 'a real server is removed from the IPVS table with ipvsadm',
  topology: lvs(),
  cause: [{ d1: 'ipvsadm -d -t 192.0.2.10:80 -r 192.0.2.23:80' }],
  clients: 'are served',
  expect: {
    state: 'WARNING',
    rule: 'real-server-missing',
    on: 'd1',
    alarms: [
      {
        by: 'drift d1',
        rule: 'real-server-missing',
        state: 'WARNING',
        names: ['192.0.2.10:80 TCP', '192.0.2.23:80', '3 of 4'],
        advice: put,
        // The check looks twice, because keepalived may be about to add it.
        within: 10,
      },
    ],
    quiet: near.table,
  },
  repair: [{ d1: put }],
}
