import { vips } from '../../../lab/topologies/lvs/network.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

const add = `ipvsadm -a -t ${vips.web}:80 -g -r`

/** It works until the other real servers have such a table too. */
export const scenario: LvsScenario = {
  title: 'a real server is also a director, and its own IPVS table balances the VIP again',
  topology: lvs(),
  cause: [{ r1: `ipvsadm -A -t ${vips.web}:80 -s rr\n${add} 192.0.2.21\n${add} 192.0.2.22` }],
  expect: {
    state: 'WARNING',
    rule: 'director-loop',
    on: 'r1',
    alarms: [
      {
        by: 'real server r1',
        rule: 'director-loop',
        state: 'WARNING',
        names: [vips.web, 'net.ipv4.vs.backup_only is 0'],
        advice: 'sysctl -w net.ipv4.vs.backup_only=1',
        within: 3,
      },
    ],
    quiet: near.realServer,
  },
  reader: {
    byHand: [{ r1: 'ipvsadm --start-daemon backup --mcast-interface eth0 --syncid 51' }],
    undo: [{ r1: 'ipvsadm -C\nipvsadm --stop-daemon backup\nsysctl -qw net.ipv4.vs.backup_only=0' }],
  },
  repair: [{ r1: 'ipvsadm -C' }],
}
