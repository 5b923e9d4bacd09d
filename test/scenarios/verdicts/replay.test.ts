import { loadScenarios } from '../../lab/runner/catalog.ts'
import { testRecordings } from '../../lab/runner/tests.ts'

testRecordings(await loadScenarios('verdicts'))
