import { clientsMayFail } from '../../../lab/topologies/lvs/clients.ts'
import { vips } from '../../../lab/topologies/lvs/network.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/**
 * arp_ignore alone is not enough. Before the real server answers a client, it asks for the MAC of the client. Without
 * arp_announce this request comes from the VIP, and every host that receives it takes the real server for the director.
 */
export const scenario: LvsScenario = {
  title: 'arp_announce is 0 on a real server: it sends ARP requests from the VIP',
  topology: lvs(),
  cause: [
    { r1: 'sysctl -qw net.ipv4.conf.all.arp_announce=0\nip -4 neigh flush dev eth0' },
    { m: `for each in 1 2 3 4; do curl -sm 2 http://${vips.web}/ >/dev/null || true; done` },
  ],
  expect: {
    state: 'CRITICAL',
    rule: 'arp-answers',
    on: 'r1',
    alarms: [
      {
        by: 'real server r1',
        rule: 'arp-answers',
        state: 'CRITICAL',
        names: [vips.web, 'eth0', 'arp_announce is 0'],
        advice: 'sysctl -w net.ipv4.conf.all.arp_announce=2',
        within: 3,
      },
    ],
    quiet: near.realServer,
    // Until the monitoring host has the MAC of the director again.
    mayAlarm: { ...clientsMayFail, 'by mark': ['broken-off', 'no-answer'], conflict: ['stale-neighbour'] },
  },
  repair: [
    { r1: 'sysctl -qw net.ipv4.conf.all.arp_announce=2' },
    { m: `ip neigh flush to ${vips.web} dev eth0\nip neigh flush to ${vips.mark} dev eth0` },
  ],
}
