import type { Fault } from '../fault.ts'
import { meetMonitor, moveBack, moveToSecond } from '../move.ts'
import { hosts, vips } from '../network.ts'

export const fault: Fault = {
  title:
    'the VIPs move to the standby director and back, but a switch drops the unsolicited neighbour advertisements to the monitoring host',
  kind: 'address',
  cause: [
    meetMonitor(6),
    ...moveToSecond,
    // A fresh answer: the kernel trusts this entry for at least 15 s.
    { on: 'm', run: `ip -6 neigh flush to ${vips.web6}\nping -q -c 1 ${vips.web6} >/dev/null` },
    { on: 'lab', run: 'bridge link set dev outer-m mcast_flood off' },
    ...moveBack,
  ],
  seen: [
    {
      by: 'conflict',
      rule: 'stale-neighbour',
      state: 'WARNING',
      names: [vips.web6, `d2 (${hosts.d2.mac})`, `d1 (${hosts.d1.mac})`],
      within: 10,
    },
  ],
  fix: [{ on: 'lab', run: 'bridge link set dev outer-m mcast_flood on' }],
}
