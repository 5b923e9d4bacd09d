import { clientsMayFail } from '../../../lab/topologies/lvs/clients.ts'
import { hosts, vips } from '../../../lab/topologies/lvs/network.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** A client reaches the host whose answer came last. Both hosts answer ping. */
export const scenario: LvsScenario = {
  title: 'an unknown host has the VIP, and answers ARP for it',
  topology: lvs(),
  cause: [{ x: `ip address add ${vips.web}/24 dev eth0` }],
  expect: {
    state: 'CRITICAL',
    rule: 'address-conflict',
    alarms: [
      {
        by: 'conflict',
        rule: 'address-conflict',
        state: 'CRITICAL',
        names: [vips.web, hosts.x.mac, `d1 (${hosts.d1.mac})`],
        within: 12,
      },
    ],
    quiet: near.address,
    mayAlarm: clientsMayFail,
  },
  repair: [{ x: `ip address del ${vips.web}/24 dev eth0` }],
}
