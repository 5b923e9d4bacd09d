import { hosts } from '../../../lab/topologies/lvs/network.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** One of four addresses: each real server has the VIPs on lo. */
const vip = /192\.0\.2\.1[01]/

/** Most clients notice nothing: the real server serves those that reach it, and bypasses the balancing. */
export const scenario: LvsScenario = {
  title: 'a real server answers ARP for the VIPs on its lo (arp_ignore and arp_announce are 0)',
  topology: lvs(),
  cause: [{ r2: 'sysctl -qw net.ipv4.conf.all.arp_ignore=0 net.ipv4.conf.all.arp_announce=0' }],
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
        names: [vip, `real server r2 (${hosts.r2.mac})`, `d1 (${hosts.d1.mac})`],
        within: 12,
      },
      {
        by: 'real server r2',
        rule: 'arp-answers',
        state: 'CRITICAL',
        names: ['arp_ignore is 0', 'eth0'],
        within: 3,
      },
    ],
    quiet: near.address,
    // r2 does not listen on the port for NAT.
    mayAlarm: { 'by NAT': ['refused', 'broken-off'] },
  },
  reader: { needsSequel: 'the client keeps the MAC address of the real server' },
  repair: [{ r2: 'sysctl -qw net.ipv4.conf.all.arp_ignore=1 net.ipv4.conf.all.arp_announce=2' }],
}
