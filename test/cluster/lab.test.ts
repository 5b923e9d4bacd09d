import { afterAll, describe, expect, test } from 'vitest'
import { makeStatus } from '../../lib/cluster/commands/status/output/status.ts'
import { renderTerminal } from '../../lib/cluster/commands/status/picture/terminal.ts'
import type { Snapshot } from '../../lib/cluster/wire/snapshot.ts'
import { loadScenarios } from '../lab/runner/catalog.ts'
import { recorded } from '../lab/runner/recorded.ts'
import { diagnoseFaults, withModel } from './diagnose.ts'
import { listDecisions, shuffle } from './generated/distort.ts'

const scenarios = (await loadScenarios('lvs')).map(({ name, expect: { rule, second } }) => ({
  name: name.replace(/.*\//, ''),
  faults: [rule, second].filter(Boolean),
}))

describe.each(scenarios)('$name', ({ name, faults }) => {
  let snapshot: Snapshot | undefined
  let status: ReturnType<typeof makeStatus> | undefined
  const getSnapshot = () => (snapshot ??= withModel(recorded(name)))
  const getStatus = () => (status ??= makeStatus(getSnapshot()))
  // Otherwise the collector would search all models again and again.
  afterAll(() => {
    snapshot = status = undefined
  })

  test('has a picture that fits 80 columns and 24 lines, with a mark for each fault', () => {
    const { picture, causes } = getStatus()
    const lines =
      picture === undefined ? [] : renderTerminal(picture, { colour: false, faults: causes.length })
    expect(lines.filter(({ length }) => length > 80)).toEqual([])
    expect(lines.length).toBeLessThanOrEqual(24)
    expect(lines.filter(line => / up .*<(?:==|-) /.test(line))).toEqual([])
    const marks = new Set(lines.join('\n').match(/(?<=[A-Z], )cause\b|fault \d/g))
    // Two faults of one host share a mark.
    expect(marks.size).toBeGreaterThanOrEqual(faults.length)
    expect(marks.size).toBeLessThanOrEqual(causes.length)
  })

  test('does not depend on the order in which the checks end', () => {
    const facts = recorded(name)
    const expected = listDecisions(getStatus())
    expect(listDecisions(diagnoseFaults(shuffle(facts, name.length)))).toEqual(expected)
  })
})
