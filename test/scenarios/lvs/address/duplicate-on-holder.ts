import { hosts, vips } from '../../../lab/topologies/lvs/network.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** The VIP was added to eth0 instead of lo. The director that holds the VIP can find the second host itself. */
export const scenario: LvsScenario = {
  title:
    'a real server has the VIP on eth0, and the active director itself looks for a second host with the VIP',
  topology: lvs({
    watch: {
      'conflict d1': {
        on: 'd1',
        check: 'check_vip_conflict',
        argv: ['--config', '/etc/keepalived/keepalived.conf'],
      },
    },
  }),
  cause: [{ r3: `ip address add ${vips.web}/24 dev eth0` }],
  expect: {
    // The agent of the real server knows why it answers.
    state: 'CRITICAL',
    rule: 'arp-answers',
    on: 'r3',
    alarms: [
      {
        by: 'conflict d1',
        rule: 'duplicate-on-holder',
        state: 'CRITICAL',
        names: [vips.web, `real server 192.0.2.23 (${hosts.r3.mac})`],
        within: 12,
      },
      {
        by: 'conflict',
        rule: 'realserver-answers',
        state: 'CRITICAL',
        names: [vips.web, `real server r3 (${hosts.r3.mac})`],
        within: 12,
      },
    ],
    quiet: near.address,
    // r3 does not listen on the port for NAT.
    mayAlarm: { 'by NAT': ['refused', 'broken-off'] },
  },
  reader: { needsSequel: 'the client keeps the MAC address of the real server' },
  repair: [{ r3: `ip address del ${vips.web}/24 dev eth0` }],
}
