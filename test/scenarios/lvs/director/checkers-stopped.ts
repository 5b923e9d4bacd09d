import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** Until a real server fails, only a look at the process reveals it. */
export const scenario: LvsScenario = {
  title: "keepalived's checkers process on the active director is suspended (SIGSTOP)",
  topology: lvs(),
  cause: [{ d1: 'kill -STOP $(cat /run/checkers.pid)' }],
  clients: 'are served',
  expect: {
    state: 'CRITICAL',
    rule: 'keepalived-stopped',
    on: 'd1',
    alarms: [
      {
        by: 'director d1',
        rule: 'keepalived-stopped',
        state: 'CRITICAL',
        names: ['checkers process'],
        within: 3,
        advice: 'kill -CONT',
      },
    ],
    quiet: near.director,
  },
  repair: [{ d1: 'kill -CONT $(cat /run/checkers.pid)' }],
}
