import { restartKeepalived } from '../../../lab/topologies/lvs/changes.ts'
import { servicesMayFail } from '../../../lab/topologies/lvs/failover.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** keepalived ignores addresses that it has not added itself. */
export const scenario: LvsScenario = {
  title: 'a VIP is added to the standby director by hand',
  topology: lvs(),
  cause: [
    // According to its log, it must have been BACKUP for ten seconds.
    { d2: `${restartKeepalived}sleep 12` },
    { d2: 'ip address add 192.0.2.10/24 dev eth0' },
  ],
  expect: {
    state: 'CRITICAL',
    rule: 'vip-bound-on-backup',
    on: 'd2',
    alarms: [
      {
        by: 'director d2',
        rule: 'vip-bound-on-backup',
        state: 'CRITICAL',
        names: ['VI_WEB', 'BACKUP', '192.0.2.10'],
        within: 3,
        advice: 'systemctl restart keepalived',
      },
      {
        by: 'conflict',
        rule: 'split-brain',
        state: 'CRITICAL',
        names: ['192.0.2.10', 'd1', 'd2'],
        within: 12,
      },
    ],
    quiet: near.director,
    mayAlarm: servicesMayFail,
  },
  repair: [{ d2: 'ip addr flush to 192.0.2.10/32' }],
}
