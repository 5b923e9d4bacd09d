import { readFileSync } from 'node:fs'
import { afterAll, describe, expect, test } from 'vitest'
import type { Snapshot } from '../../lib/cluster/wire/look.ts'
import { makeStatus } from '../../lib/commands/status/output/status.ts'
import { renderTerminal } from '../../lib/commands/status/picture/terminal.ts'
import { findMismatch } from '../lab/status/expectation.ts'
import { renderStatusChapters, splitPage } from '../lab/status/page.ts'
import { listRecorded, recorded } from '../lab/status/recordings.ts'
import { listScenes } from '../lab/status/scenes.ts'
import { versionOfPage } from '../lab/versions.ts'
import { diagnoseFaults, withModel } from './diagnose.ts'
import { listDecisions, shuffle } from './generated/distort.ts'

// These are the looks that `npm run lab -- status --write` has saved in a real cluster.

const read = (name: string) => readFileSync(new URL(`../../${name}`, import.meta.url), 'utf8')
const page = read('test/lab/faults.md')
const scenes = await listScenes(versionOfPage(page))

test('there is a recording for each scene, and for no other one', () => {
  expect(listRecorded().toSorted()).toEqual(scenes.map(({ name }) => name).toSorted())
  expect(scenes.filter(({ faults }) => faults.length === 2).length).toBeGreaterThanOrEqual(30)
})

describe.each(scenes)('$name', ({ name, faults }) => {
  let snapshot: Snapshot | undefined
  let status: ReturnType<typeof makeStatus> | undefined
  const getSnapshot = () => (snapshot ??= withModel(recorded(name)))
  const getStatus = () => (status ??= makeStatus(getSnapshot()))
  // Otherwise the collector would search all models again and again.
  afterAll(() => {
    snapshot = status = undefined
  })

  test('has one sentence for each fault, which names it', () => {
    expect(findMismatch(faults, getSnapshot())).toBeUndefined()
  })

  test('has a picture that fits 80 columns and 24 lines, with a mark for each fault', () => {
    const { picture, causes } = getStatus()
    const lines =
      picture === undefined ? [] : renderTerminal(picture, { colour: false, faults: causes.length })
    expect(lines.filter(({ length }) => length > 80)).toEqual([])
    expect(lines.length).toBeLessThanOrEqual(24)
    expect(lines.filter(line => / up .*<(?:==|-) /.test(line))).toEqual([])
    const marks = new Set(lines.join('\n').match(/look here|fault \d/g))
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

test('test/lab/faults.md has the sentences of the recordings: npm run lab -- status --write --recorded', () => {
  expect(splitPage(page)[1]).toBe(renderStatusChapters(scenes, page))
})
