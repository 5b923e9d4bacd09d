import { loadScenarios } from '../../lab/runner/catalog.ts'
import { testLive } from '../../lab/runner/tests.ts'
import { takeTurn } from '../../support/sweep.ts'

testLive(takeTurn(await loadScenarios('booted'), 4))
