import { restartKeepalived } from '../../../lab/topologies/lvs/changes.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** The table stays the same until the new process has checked all real servers: clients notice nothing. */
export const scenario: LvsScenario = {
  title:
    "keepalived's checkers process on the active director is killed with SIGKILL, and keepalived starts it again",
  topology: lvs(),
  cause: [{ d1: 'kill -9 $(cat /run/checkers.pid)\nsleep 0.5' }],
  clients: 'are served',
  expect: {
    state: 'WARNING',
    rule: 'child-respawning',
    on: 'd1',
    alarms: [
      {
        by: 'director d1',
        rule: 'child-respawning',
        state: 'WARNING',
        names: ['checkers process', 'signal 9'],
        within: 3,
      },
    ],
    quiet: near.director,
  },
  repair: [{ d1: restartKeepalived }],
}
