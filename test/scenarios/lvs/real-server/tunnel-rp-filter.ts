import { vips } from '../../../lab/topologies/lvs/network.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

const loose = 'sysctl -w net.ipv4.conf.tunl0.rp_filter=2'

/** This is the default of some distributions. Packets from the tunnel come from clients, but the route to clients is eth0. */
export const scenario: LvsScenario = {
  title: 'rp_filter is 1 on a real server behind a tunnel: it drops the packets from the tunnel',
  topology: lvs(),
  cause: [{ r1: 'sysctl -qw net.ipv4.conf.all.rp_filter=1 net.ipv4.conf.tunl0.rp_filter=1' }],
  expect: {
    state: 'CRITICAL',
    rule: 'rp-filter',
    on: 'r1',
    alarms: [
      {
        by: 'real server r1',
        rule: 'rp-filter',
        state: 'CRITICAL',
        names: ['tunl0', vips.web, 'rp_filter is 1'],
        advice: `ip address add ${vips.web}/32 dev tunl0 && ${loose}`,
        within: 3,
      },
      {
        by: 'by tunnel',
        rule: 'connections-failed',
        state: 'CRITICAL',
        names: [`${vips.web}:8082`],
        within: 3,
      },
    ],
    quiet: near.realServer,
  },
  repair: [
    {
      r1: 'sysctl -qw net.ipv4.conf.all.rp_filter=0 net.ipv4.conf.tunl0.rp_filter=0\nip address flush dev tunl0',
    },
  ],
}
