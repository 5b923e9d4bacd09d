import { loadScenarios } from '../../lab/runner/catalog.ts'
import { testLive } from '../../lab/runner/tests.ts'

testLive(await loadScenarios('verdicts'))
