import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** The other address of the group still works, so a check of that address reports nothing. */
export const scenario: LvsScenario = {
  title: 'one address of a virtual_server_group is removed from the IPVS table',
  topology: lvs({ port: 443 }),
  cause: [{ d1: 'ipvsadm -D -t 192.0.2.11:443' }],
  expect: {
    state: 'CRITICAL',
    rule: 'virtual-server-missing',
    on: 'd1',
    alarms: [
      {
        by: 'drift d1',
        rule: 'virtual-server-missing',
        state: 'CRITICAL',
        names: ['192.0.2.11:443 TCP'],
        advice: 'systemctl restart keepalived',
        within: 3,
      },
    ],
    quiet: near.table,
  },
  repair: [
    {
      d1: `ipvsadm -A -t 192.0.2.11:443 -s rr
ipvsadm -a -t 192.0.2.11:443 -r 192.0.2.21 -g
ipvsadm -a -t 192.0.2.11:443 -r 192.0.2.22 -g`,
    },
  ],
}
