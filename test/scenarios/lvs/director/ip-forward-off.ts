import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** DR and TUN still work: they do not need forwarding. */
export const scenario: LvsScenario = {
  title: 'net.ipv4.ip_forward is turned off on the active director',
  topology: lvs({ port: 8081 }),
  cause: [{ d1: 'sysctl -qw net.ipv4.ip_forward=0' }],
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
        names: ['net.ipv4.ip_forward', '1 real server behind NAT'],
        within: 3,
        advice: 'sysctl -w net.ipv4.ip_forward=1',
      },
      { by: 'by NAT', rule: 'no-answer', state: 'CRITICAL', names: ['192.0.2.10:8081'], within: 15 },
    ],
    quiet: near.director,
  },
  repair: [{ d1: 'sysctl -qw net.ipv4.ip_forward=1' }],
}
