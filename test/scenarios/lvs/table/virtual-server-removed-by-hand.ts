import { restartKeepalived } from '../../../lab/topologies/lvs/changes.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** keepalived does not notice it: its health checks only connect to the real servers. */
export const scenario: LvsScenario = {
  title: 'a virtual server is removed from the IPVS table with ipvsadm',
  topology: lvs({ port: 8080 }),
  cause: [{ d1: 'ipvsadm -D -t 192.0.2.10:8080' }],
  clients: 'fail',
  expect: {
    state: 'CRITICAL',
    rule: 'virtual-server-missing',
    on: 'd1',
    alarms: [
      {
        by: 'drift d1',
        rule: 'virtual-server-missing',
        state: 'CRITICAL',
        names: ['192.0.2.10:8080 TCP'],
        advice: 'systemctl restart keepalived',
        within: 3,
      },
      { by: 'persistent', rule: 'connections-failed', state: 'CRITICAL', names: ['192.0.2.10'], within: 3 },
    ],
    quiet: near.table,
  },
  repair: [{ d1: restartKeepalived }],
}
