import { restartKeepalived } from '../../../lab/topologies/lvs/changes.ts'
import { vipsMayMove } from '../../../lab/topologies/lvs/failover.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** The new process removes the VIPs and starts as BACKUP: for 4 s no director holds them, or the other one does briefly. */
export const scenario: LvsScenario = {
  title:
    "keepalived's VRRP process on the active director is killed with SIGKILL, and keepalived starts it again",
  topology: lvs(),
  cause: [{ d1: 'kill -9 $(cat /run/vrrp.pid)\nsleep 0.5' }],
  expect: {
    state: 'WARNING',
    rule: 'child-respawning',
    on: 'd1',
    alarms: [
      {
        by: 'director d1',
        rule: 'child-respawning',
        state: 'WARNING',
        names: ['VRRP process', 'signal 9'],
        within: 3,
      },
    ],
    quiet: near.director,
    mayAlarm: vipsMayMove,
  },
  repair: [{ d1: restartKeepalived }],
}
