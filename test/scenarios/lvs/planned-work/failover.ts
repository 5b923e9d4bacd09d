import { perform } from '../../../lab/runner/work.ts'
import { settle } from '../../../lab/topologies/lvs/cluster.ts'
import { moveBack, moveToSecond } from '../../../lab/topologies/lvs/move.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { watchNames } from '../../../lab/topologies/lvs/watches.ts'

export const scenario: LvsScenario = {
  title: 'the VIPs move to the standby director after a change of its priority, and back',
  topology: lvs(),
  cause: async (cluster, during) => {
    await perform(cluster, moveToSecond)
    await during.round()
    await perform(cluster, moveBack)
    await settle(cluster)
  },
  clients: 'are served',
  expect: {
    state: 'OK',
    quiet: watchNames,
    transients: [
      {
        by: ['conflict'],
        rule: 'stale-neighbour',
        state: 'WARNING',
        atMost: 5,
        why: 'the VIPs moved after the check had read the neighbour table, and before its first request',
      },
    ],
  },
}
