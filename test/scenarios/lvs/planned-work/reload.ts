import { perform } from '../../../lab/runner/work.ts'
import { addBeside, type Change, copy, load, reweigh } from '../../../lab/topologies/lvs/changes.ts'
import { settle } from '../../../lab/topologies/lvs/cluster.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { copiesDiffer } from '../../../lab/topologies/lvs/transients.ts'
import { watchNames } from '../../../lab/topologies/lvs/watches.ts'

const changed: Change = config => addBeside('r2', 'r3', 8080)(reweigh('r1', 8080, 5)(config))

export const scenario: LvsScenario = {
  title:
    'a changed weight and a new real server are loaded on both directors (SIGHUP), and later the old configuration again',
  topology: lvs(),
  cause: async (cluster, during) => {
    for (const change of [changed, undefined]) {
      await perform(cluster, [load('d1', change)])
      await during.wait(3)
      await perform(cluster, [load('d2', change), copy('m', change)])
      await settle(cluster)
      if (change !== undefined) await during.round()
    }
  },
  clients: 'are served',
  expect: {
    state: 'OK',
    quiet: watchNames,
    transients: copiesDiffer,
  },
}
