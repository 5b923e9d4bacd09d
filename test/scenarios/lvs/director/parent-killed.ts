import { startKeepalived } from '../../../lab/topologies/lvs/cluster.ts'
import { roleOfSecond, takenOver } from '../../../lab/topologies/lvs/failover.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** Its children notice it, and clean up before they end. */
export const scenario: LvsScenario = {
  title: "keepalived's parent process on the active director is killed with SIGKILL, but not its children",
  topology: lvs({ watch: roleOfSecond }),
  cause: [{ d1: 'kill -9 $(cat /run/keepalived.pid)' }],
  expect: {
    state: 'CRITICAL',
    rule: 'keepalived-not-running',
    on: 'd1',
    alarms: [
      {
        by: 'director d1',
        rule: 'keepalived-not-running',
        state: 'CRITICAL',
        names: ['keepalived', 'pid file'],
        within: 5,
        advice: 'systemctl start keepalived',
        // Until its children have ended.
        before: ['vip-bound-without-keepalived'],
      },
      {
        by: 'drift d1',
        rule: 'virtual-server-missing',
        state: 'CRITICAL',
        names: ['13 virtual servers'],
        within: 5,
        // They remove the virtual servers one after the other.
        before: ['virtual-server-missing'],
      },
      takenOver,
    ],
    quiet: near.director,
  },
  repair: [{ d1: startKeepalived }],
}
