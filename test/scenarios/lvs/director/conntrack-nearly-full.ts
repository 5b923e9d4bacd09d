import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** Nothing but these datagrams is tracked, so that their number is known. */
const track = `iptables -t raw -A PREROUTING -j CT --notrack
iptables -t raw -A OUTPUT -p udp --dport 9 -j ACCEPT
iptables -t raw -A OUTPUT -j CT --notrack
iptables -A OUTPUT -p udp --dport 9 -m conntrack --ctstate INVALID -j DROP
sysctl -qw net.netfilter.nf_conntrack_udp_timeout=600
bash -c 'for each in {1..90}; do echo >/dev/udp/192.0.2.66/9; done'`

/** The limit is the guest's, the count each host's own. */
export const scenario: LvsScenario = {
  title: 'the connection tracking table of the active director is nearly full',
  topology: lvs(),
  cause: [{ lab: 'sysctl -qw net.netfilter.nf_conntrack_max=100' }, { d1: track }],
  clients: 'are served',
  expect: {
    state: 'WARNING',
    rule: 'conntrack-full',
    on: 'd1',
    alarms: [
      {
        by: 'director d1',
        rule: 'conntrack-full',
        state: 'WARNING',
        names: [/(8[89]|9[0-2]) of 100/],
        within: 3,
        advice: 'sysctl -w net.netfilter.nf_conntrack_max=200',
      },
    ],
    quiet: near.director,
  },
  reader: { runsOn: 'lab' },
  repair: [
    { lab: 'sysctl -qw net.netfilter.nf_conntrack_max=8192' },
    { d1: 'iptables -t raw -F\niptables -D OUTPUT -p udp --dport 9 -m conntrack --ctstate INVALID -j DROP' },
  ],
}
