import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** No harm until the active director fails: then no other director takes over. */
export const scenario: LvsScenario = {
  title: "keepalived's VRRP process on the standby director is suspended (SIGSTOP)",
  topology: lvs(),
  cause: [{ d2: 'kill -STOP $(cat /run/vrrp.pid)' }],
  clients: 'are served',
  expect: {
    state: 'CRITICAL',
    rule: 'keepalived-stopped',
    on: 'd2',
    alarms: [
      {
        by: 'director d2',
        rule: 'keepalived-stopped',
        state: 'CRITICAL',
        names: ['VRRP process'],
        within: 3,
        advice: 'kill -CONT',
      },
    ],
    quiet: near.director,
  },
  repair: [{ d2: 'kill -CONT $(cat /run/vrrp.pid)' }],
}
