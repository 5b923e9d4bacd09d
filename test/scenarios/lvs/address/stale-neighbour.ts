import { meetMonitor, moveBack, moveToSecond } from '../../../lab/topologies/lvs/move.ts'
import { hosts, vips } from '../../../lab/topologies/lvs/network.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** The former MASTER still forwards the packets. So the service works until that director is switched off. */
export const scenario: LvsScenario = {
  title:
    'the VIPs move to the standby director and back, but a switch drops the gratuitous ARP to the monitoring host',
  topology: lvs(),
  cause: [
    meetMonitor(4),
    ...moveToSecond,
    // A fresh answer: the kernel trusts this entry for at least 15 s.
    { m: `ip neigh flush to ${vips.web}\nping -q -c 1 ${vips.web} >/dev/null` },
    { lab: 'bridge link set dev outer-m bcast_flood off' },
    ...moveBack,
  ],
  clients: 'are served',
  expect: {
    state: 'WARNING',
    rule: 'stale-neighbour',
    alarms: [
      {
        by: 'conflict',
        rule: 'stale-neighbour',
        endsFault: true,
        state: 'WARNING',
        names: [vips.web, `d2 (${hosts.d2.mac})`, `d1 (${hosts.d1.mac})`],
        within: 10,
      },
    ],
    quiet: near.address,
  },
  repair: [{ lab: 'bridge link set dev outer-m bcast_flood on' }],
}
