import { restartKeepalived } from '../../../lab/topologies/lvs/changes.ts'
import { servicesMayFail } from '../../../lab/topologies/lvs/failover.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/**
 * keepalived ignores addresses that it has not added itself. Unlike its own VIPs, this one is not deprecated: the health
 * checks over IPv6 use it as their source, and the answers go to the active director.
 */
export const scenario: LvsScenario = {
  title: 'an IPv6 VIP is added to the standby director by hand',
  topology: lvs(),
  cause: [
    // According to its log, it must have been BACKUP for ten seconds.
    { d2: `${restartKeepalived}sleep 12` },
    { d2: 'ip address add 2001:db8::10/128 dev eth0' },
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
        names: ['VI_WEB6', 'BACKUP', '2001:db8::10'],
        within: 3,
        advice: 'systemctl restart keepalived',
      },
      {
        by: 'conflict',
        rule: 'split-brain',
        state: 'CRITICAL',
        names: ['2001:db8::10', 'd1', 'd2'],
        within: 12,
      },
      {
        by: 'drift d2',
        rule: 'no-real-server',
        state: 'CRITICAL',
        names: ['2001:db8::21'],
        within: 20,
        before: ['real-server-missing', 'quorum-lost'],
      },
    ],
    quiet: near.director,
    mayAlarm: servicesMayFail,
  },
  repair: [{ d2: 'ip addr flush to 2001:db8::10/128' }],
}
