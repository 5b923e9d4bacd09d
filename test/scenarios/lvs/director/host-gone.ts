import type { Alarm } from '../../../lab/runner/scenario.ts'
import { roleOfSecond, takenOver } from '../../../lab/topologies/lvs/failover.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** All its cables are unplugged. For the other hosts this looks like a power failure, but its own checks still run. */
export const scenario: LvsScenario = {
  title: 'the active director is cut off from all networks',
  topology: lvs({ watch: roleOfSecond }),
  cause: [{ lab: 'ip link set outer-d1 down\nip link set inner-d1 down' }],
  clients: 'are served',
  expect: {
    state: 'CRITICAL',
    rule: 'host-down',
    on: 'd1',
    alarms: [
      { by: 'host d1', rule: 'host-down', state: 'CRITICAL', names: ['192.0.2.2 is down'], within: 15 },
      takenOver,
      {
        by: 'director d1',
        rule: 'interface-down',
        state: 'CRITICAL',
        names: ['eth0', 'VI_WEB', 'VI_WEB6', 'no carrier'],
        within: 3,
      },
      {
        by: 'drift d1',
        rule: 'no-real-server',
        state: 'CRITICAL',
        names: [],
        within: 15,
        before: ['real-server-missing', 'real-server-inhibited', 'quorum-lost', 'sorry-server-active'],
      } satisfies Alarm,
    ],
    quiet: near.director,
  },
  repair: [{ lab: 'ip link set outer-d1 up\nip link set inner-d1 up' }],
}
