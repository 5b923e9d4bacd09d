import { roleOfSecond, takenOver } from '../../../lab/topologies/lvs/failover.ts'
import { moveBack, moveToSecond } from '../../../lab/topologies/lvs/move.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

/** The service works. Only checks with --role or --owner report it. */
export const scenario: LvsScenario = {
  title: 'the VIPs move to the standby director, but the checks expect the old roles',
  topology: lvs({
    watch: {
      'role d1': { on: 'd1', check: 'check_lvs_director', argv: ['--role', 'master'] },
      ...roleOfSecond,
    },
  }),
  cause: moveToSecond,
  clients: 'are served',
  expect: {
    state: 'WARNING',
    rule: 'role-unexpected',
    on: 'd1',
    alarms: [
      {
        by: 'role d1',
        rule: 'role-unexpected',
        state: 'WARNING',
        names: ['VI_WEB', 'expected MASTER'],
        within: 3,
      },
      takenOver,
    ],
    quiet: near.director,
  },
  repair: moveBack,
}
