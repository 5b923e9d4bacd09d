import { hosts, vips } from '../../../lab/topologies/lvs/network.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

export const scenario: LvsScenario = {
  title: 'an unknown host has the IPv6 VIP, and answers neighbour solicitations for it',
  topology: lvs(),
  cause: [{ x: `ip address add ${vips.web6}/128 dev eth0 nodad` }],
  expect: {
    state: 'CRITICAL',
    rule: 'address-conflict',
    alarms: [
      {
        by: 'conflict',
        rule: 'address-conflict',
        state: 'CRITICAL',
        names: [vips.web6, hosts.x.mac, `d1 (${hosts.d1.mac})`],
        within: 12,
      },
    ],
    quiet: near.address,
    // A client reaches the host whose answer came last.
    mayAlarm: { 'web IPv6': ['no-answer', 'refused', 'broken-off', 'connections-failed'] },
  },
  repair: [{ x: `ip address del ${vips.web6}/128 dev eth0` }],
}
