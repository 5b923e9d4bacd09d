import type { Fault } from '../fault.ts'
import { meetMonitor, moveBack, moveToSecond } from '../move.ts'
import { hosts, vips } from '../network.ts'

/** The former MASTER still forwards the packets. So the service works until that director is switched off. */
export const fault: Fault = {
  title:
    'the VIPs move to the standby director and back, but a switch drops the gratuitous ARP to the monitoring host',
  kind: 'address',
  cause: [
    meetMonitor(4),
    ...moveToSecond,
    // A fresh answer: the kernel trusts this entry for at least 15 s.
    { on: 'm', run: `ip neigh flush to ${vips.web}\nping -q -c 1 ${vips.web} >/dev/null` },
    { on: 'lab', run: 'bridge link set dev outer-m bcast_flood off' },
    ...moveBack,
  ],
  seen: [
    {
      by: 'conflict',
      rule: 'stale-neighbour',
      state: 'WARNING',
      names: [vips.web, `d2 (${hosts.d2.mac})`, `d1 (${hosts.d1.mac})`],
      within: 10,
    },
  ],
  fix: [{ on: 'lab', run: 'bridge link set dev outer-m bcast_flood on' }],
}
