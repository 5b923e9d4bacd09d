import { roleOfSecond, takenOver } from '../../../lab/topologies/lvs/failover.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** keepalived gives up its VIPs, and its health checks cannot reach the real servers in that network. */
export const scenario: LvsScenario = {
  title: 'the outer interface of the active director is switched off',
  topology: lvs({ watch: roleOfSecond }),
  cause: [{ d1: 'ip link set eth0 down' }],
  clients: 'are served',
  expect: {
    // Nobody can ask its agent any more.
    state: 'CRITICAL',
    rule: 'host-down',
    on: 'd1',
    alarms: [
      {
        by: 'director d1',
        rule: 'interface-down',
        state: 'CRITICAL',
        names: ['eth0', 'VI_WEB', 'VI_WEB6'],
        within: 3,
        advice: 'ip link set eth0 up',
      },
      { by: 'host d1', rule: 'host-down', state: 'CRITICAL', names: ['192.0.2.2 is down'], within: 15 },
      {
        by: 'drift d1',
        rule: 'no-real-server',
        state: 'CRITICAL',
        names: [],
        within: 15,
        // The real servers fail one after the other.
        before: ['real-server-missing', 'real-server-inhibited', 'quorum-lost', 'sorry-server-active'],
      },
      takenOver,
    ],
    quiet: near.director,
  },
  repair: [
    // An interface that goes down loses its IPv6 addresses.
    { d1: 'ip link set eth0 up\nip address add 2001:db8::2/64 dev eth0 nodad' },
  ],
}
