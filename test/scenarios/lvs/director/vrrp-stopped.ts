import { roleOfSecond, servicesMayFail, takenOver } from '../../../lab/topologies/lvs/failover.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** Like a host that hangs for a while: it keeps its VIPs, and the other director takes them too. */
export const scenario: LvsScenario = {
  title: "keepalived's VRRP process on the active director is suspended (SIGSTOP)",
  topology: lvs({ watch: roleOfSecond }),
  cause: [{ d1: 'kill -STOP $(cat /run/vrrp.pid)' }],
  expect: {
    state: 'CRITICAL',
    rule: 'keepalived-stopped',
    on: 'd1',
    alarms: [
      {
        by: 'director d1',
        rule: 'keepalived-stopped',
        state: 'CRITICAL',
        names: ['VRRP process'],
        within: 3,
        advice: 'kill -CONT',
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
  // It then logs each advert that arrived in the meantime. So its log is cleared only after that.
  repair: [
    {
      d1: `kill -CONT $(cat /run/vrrp.pid)
sleep 1
size=
until [ "$size" = "$(wc -c </var/log/messages)" ]; do
    size=$(wc -c </var/log/messages)
    sleep 1
done`,
    },
  ],
}
