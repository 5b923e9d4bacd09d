import { provePredictions } from '../../lab/predictions/prove.ts'
import { chooseScenarios } from '../../lab/runner/catalog.ts'
import { inThisRun } from '../../lab/topologies/lvs/in-gate.ts'
import { testInLvs } from '../../lab/topologies/lvs/tests.ts'

testInLvs(all => chooseScenarios(all, inThisRun), { 'what-if predicts failovers': provePredictions })
