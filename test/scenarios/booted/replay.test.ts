import { posix } from 'node:path'
import { expect, test } from 'vitest'
import { loadScenarios } from '../../lab/runner/catalog.ts'
import { listFailures } from '../../lab/runner/predictions.ts'
import { readSnapshot } from '../../lab/runner/recorded.ts'
import { testRecordings } from '../../lab/runner/tests.ts'

const scenarios = await loadScenarios('booted')
testRecordings(scenarios)

test.each(scenarios.filter(({ cause }) => cause === undefined).map(({ name }) => name))(
  'each failure that what-if lists for %s has its scenario',
  async healthy => {
    const own = scenarios.filter(({ name }) => posix.dirname(name) === posix.dirname(healthy))
    const played = own.flatMap(({ expect: { prediction } }) =>
      prediction && 'failure' in prediction ? prediction.failure : [],
    )
    expect([...(await listFailures(readSnapshot(healthy))).keys()].toSorted()).toEqual(played.toSorted())
  },
)
