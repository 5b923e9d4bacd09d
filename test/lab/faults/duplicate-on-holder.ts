import type { Fault } from '../fault.ts'
import { hosts, vips } from '../network.ts'

/** The VIP was added to eth0 instead of lo. The director that holds the VIP can find the second host itself. */
export const fault: Fault = {
  title:
    'a real server has the VIP on eth0, and the active director itself looks for a second host with the VIP',
  kind: 'address',
  watch: {
    'conflict d1': {
      on: 'd1',
      check: 'check_vip_conflict',
      argv: ['--config', '/etc/keepalived/keepalived.conf'],
    },
  },
  cause: [{ on: 'r3', run: `ip address add ${vips.web}/24 dev eth0` }],
  // The agent of the real server knows why it answers.
  named: { rule: 'arp-answers', on: 'r3' },
  seen: [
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
  // r3 does not listen on the port for NAT.
  maySpeak: { 'by NAT': ['refused', 'broken-off'] },
  fix: [{ on: 'r3', run: `ip address del ${vips.web}/24 dev eth0` }],
}
