import { hosts, vips } from '../../../lab/topologies/lvs/network.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** IPv6 has no arp_ignore: a host answers for all addresses of the interface that receives the solicitation. */
export const scenario: LvsScenario = {
  title: 'a real server has the IPv6 VIP on eth0 instead of lo, and answers neighbour solicitations for it',
  topology: lvs(),
  cause: [{ r2: `ip address del ${vips.web6}/128 dev lo\nip address add ${vips.web6}/128 dev eth0 nodad` }],
  expect: {
    state: 'CRITICAL',
    rule: 'arp-answers',
    on: 'r2',
    consequence: { rule: 'realserver-answers' },
    alarms: [
      {
        by: 'conflict',
        rule: 'realserver-answers',
        state: 'CRITICAL',
        names: [vips.web6, `real server r2 (${hosts.r2.mac})`, `d1 (${hosts.d1.mac})`],
        within: 12,
      },
      { by: 'real server r2', rule: 'arp-answers', state: 'CRITICAL', names: [vips.web6, 'eth0'], within: 6 },
    ],
    quiet: near.address,
  },
  reader: { needsSequel: 'the client keeps the MAC address of the real server' },
  repair: [{ r2: `ip address del ${vips.web6}/128 dev eth0\nip address add ${vips.web6}/128 dev lo nodad` }],
}
