import type { Fault } from '../fault.ts'
import { vips } from '../network.ts'

const add = `ipvsadm -a -t ${vips.web}:80 -g -r`

/** It works until the other real servers have such a table too. */
export const fault: Fault = {
  title: 'a real server is also a director, and its own IPVS table balances the VIP again',
  kind: 'real server',
  cause: [
    {
      on: 'r1',
      run: `ipvsadm -A -t ${vips.web}:80 -s rr\n${add} 192.0.2.21\n${add} 192.0.2.22`,
    },
  ],
  seen: [
    {
      by: 'real server r1',
      rule: 'director-loop',
      state: 'WARNING',
      names: [vips.web, 'net.ipv4.vs.backup_only is 0'],
      advice: 'sysctl -w net.ipv4.vs.backup_only=1',
      within: 3,
    },
  ],
  reader: {
    byHand: [{ on: 'r1', run: 'ipvsadm --start-daemon backup --mcast-interface eth0 --syncid 51' }],
    undo: [
      { on: 'r1', run: 'ipvsadm -C\nipvsadm --stop-daemon backup\nsysctl -qw net.ipv4.vs.backup_only=0' },
    ],
  },
  fix: [{ on: 'r1', run: 'ipvsadm -C' }],
}
