import { killKeepalived } from '../../../lab/topologies/lvs/changes.ts'
import { startKeepalived } from '../../../lab/topologies/lvs/cluster.ts'
import { roleOfSecond, servicesMayFail, takenOver } from '../../../lab/topologies/lvs/failover.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** keepalived cannot clean up: VIPs and IPVS table stay, and the other director takes the VIPs too. */
export const scenario: LvsScenario = {
  title: 'keepalived of the active director is killed with SIGKILL',
  topology: lvs({ watch: roleOfSecond }),
  cause: [{ d1: killKeepalived }],
  expect: {
    state: 'CRITICAL',
    rule: 'vip-bound-without-keepalived',
    on: 'd1',
    alarms: [
      {
        by: 'director d1',
        rule: 'vip-bound-without-keepalived',
        state: 'CRITICAL',
        names: ['192.0.2.10', '2001:db8::10'],
        within: 3,
        advice: 'systemctl start keepalived',
      },
      {
        by: 'conflict',
        rule: 'split-brain',
        state: 'CRITICAL',
        names: ['d1', 'd2'],
        within: 12,
      },
      takenOver,
    ],
    quiet: near.director,
    mayAlarm: servicesMayFail,
  },
  repair: [{ d1: startKeepalived }],
}
