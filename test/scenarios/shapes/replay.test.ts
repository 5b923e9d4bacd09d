import { posix } from 'node:path'
import { expect, test } from 'vitest'
import { loadScenarios } from '../../lab/runner/catalog.ts'
import { testRecordings } from '../../lab/runner/tests.ts'

const scenarios = await loadScenarios('shapes')
testRecordings(scenarios)

test('each shape has a fault that a single check reports, so quiet does not mean blind', () => {
  const shapes = Map.groupBy(scenarios, ({ name }) => posix.dirname(name))
  const blind = [...shapes].filter(([, own]) => own.every(({ expect }) => expect.alarms === undefined))
  expect(blind.map(([name]) => name)).toEqual([])
})
