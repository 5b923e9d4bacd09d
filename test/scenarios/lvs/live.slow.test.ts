import { walk, withRealServer, withService } from '../../lab/operations/walk.ts'
import { provePredictions } from '../../lab/predictions/prove.ts'
import { proveSchedulers } from '../../lab/predictions/schedulers.ts'
import { chooseScenarios } from '../../lab/runner/catalog.ts'
import { inGate } from '../../lab/topologies/lvs/in-gate.ts'
import { testInLvs } from '../../lab/topologies/lvs/tests.ts'
import { takeTurn } from '../../support/sweep.ts'

// The mistakes of docs/reference/operations.md run only for that page: the scenarios contain the same ones.
testInLvs(
  all =>
    takeTurn(
      all.filter(each => !chooseScenarios(all, inGate).includes(each)),
      12,
    ),
  {
    'what-if predicts failovers': provePredictions,
    'a service is added and removed: each check and what-if report what is declared, and no request fails':
      cluster => walk(cluster, withService),
    'a real server is removed and added: each check and what-if report what is declared, and no request fails':
      cluster => walk(cluster, withRealServer),
    'what-if predicts each scheduler, with weight 0, sorry servers and UDP': async cluster => ({
      problems: await proveSchedulers(cluster, () => undefined),
    }),
  },
)
