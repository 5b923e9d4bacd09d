import { posix } from 'node:path'
import { expect, test } from 'vitest'
import { chooseScenarios, type Listed, loadScenarios } from '../../lab/runner/catalog.ts'
import { testRecordings } from '../../lab/runner/tests.ts'
import { inGate } from '../../lab/topologies/lvs/in-gate.ts'
import type { LvsTopology } from '../../lab/topologies/lvs/topology.ts'
import { watches } from '../../lab/topologies/lvs/watches.ts'

const scenarios = await loadScenarios('lvs')
testRecordings(scenarios)

test('the gate plays each subject, an alarm of each check, and planned work', () => {
  const summarize = (some: readonly Listed[]) =>
    new Set(
      some.flatMap(({ name, expect, topology }) => [
        posix.dirname(name),
        ...(expect.alarms ?? []).map(
          ({ by }) => ({ ...watches, ...(topology as unknown as LvsTopology).options.watch })[by]?.check,
        ),
      ]),
    )
  const single = scenarios.filter(({ expect }) => expect.second === undefined)
  expect(summarize(chooseScenarios(single, inGate))).toEqual(summarize(single))
  expect(scenarios.length - single.length).toBeGreaterThanOrEqual(30)
})
