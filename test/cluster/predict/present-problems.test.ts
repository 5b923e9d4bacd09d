import { expect, test } from 'vitest'
import { askWhatIf } from '../../lab/runner/answers.ts'
import { readSnapshot } from '../../lab/runner/recorded.ts'

test.each([
  ['clients that no longer come', 'random-changes/dr/output-mark', /probably still fail, as now/],
  ['failed requests', 'incidents/frozen-web-server', /(?<!probably) still fails?, as now/],
])('a prediction says how certain an outage is: %s', async (_, scenario, expected) => {
  expect(await askWhatIf(readSnapshot(scenario), [])).toMatch(expected)
})
