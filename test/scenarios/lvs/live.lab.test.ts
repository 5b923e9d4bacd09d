import { chooseScenarios } from '../../lab/runner/catalog.ts'
import { inGate } from '../../lab/topologies/lvs/in-gate.ts'
import { testInLvs } from '../../lab/topologies/lvs/tests.ts'
import { takeTurn } from '../../support/sweep.ts'

testInLvs(all => chooseScenarios(all, takeTurn(inGate, 3)))
