import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

const put = 'ipvsadm -e -t 192.0.2.10:80 -r 192.0.2.24:80 -g -w 1'

/** Its answers do not pass the director, so clients receive them from a wrong address. */
export const scenario: LvsScenario = {
  title: 'a real server for direct routing is changed to NAT with ipvsadm',
  topology: lvs(),
  cause: [{ d1: 'ipvsadm -e -t 192.0.2.10:80 -r 192.0.2.24:80 -m -w 1' }],
  clients: 'fail',
  expect: {
    state: 'CRITICAL',
    rule: 'forward-differs',
    on: 'd1',
    alarms: [
      {
        by: 'drift d1',
        rule: 'forward-differs',
        state: 'CRITICAL',
        names: ['192.0.2.10:80 TCP', '192.0.2.24:80', 'NAT', 'DR'],
        advice: put,
        within: 3,
      },
      {
        by: 'web IPv4',
        rule: 'vip-failed',
        state: 'CRITICAL',
        names: ['192.0.2.10:80', 'all 4 real servers'],
        within: 14,
      },
    ],
    quiet: near.table,
  },
  repair: [{ d1: put }],
}
