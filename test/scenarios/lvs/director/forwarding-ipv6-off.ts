import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** DR and TUN still work: they do not need forwarding. */
export const scenario: LvsScenario = {
  title: 'net.ipv6.conf.all.forwarding is turned off on the active director',
  topology: lvs({
    watch: {
      'by NAT, IPv6': {
        on: 'm',
        check: 'check_vip_service',
        argv: ['-H', '2001:db8::10', '-p', '8081', '-s', 'Welcome', '-t', '5'],
      },
    },
  }),
  cause: [{ d1: 'sysctl -qw net.ipv6.conf.all.forwarding=0' }],
  clients: 'fail',
  expect: {
    state: 'CRITICAL',
    rule: 'ip-forward-off',
    on: 'd1',
    alarms: [
      {
        by: 'director d1',
        rule: 'ip-forward-off',
        state: 'CRITICAL',
        names: ['net.ipv6.conf.all.forwarding', '1 real server behind NAT'],
        within: 3,
        advice: 'sysctl -w net.ipv6.conf.all.forwarding=1',
      },
      { by: 'by NAT, IPv6', rule: 'no-answer', state: 'CRITICAL', names: ['[2001:db8::10]:8081'], within: 8 },
    ],
    quiet: near.director,
  },
  repair: [{ d1: 'sysctl -qw net.ipv6.conf.all.forwarding=1' }],
}
