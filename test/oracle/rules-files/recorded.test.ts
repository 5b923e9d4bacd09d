import { expect, test } from 'vitest'
import { findDifferences } from './compare.ts'
import type { Loaded } from './load.ts'
import { readRecording } from './recording.ts'

const recorded: Loaded[] = readRecording()

test('we read each recorded rules file as ipvsadm-restore has loaded it', () => {
  expect(recorded.filter(({ stop }) => stop === undefined).length).toBeGreaterThan(50)
  expect(recorded.filter(({ stop }) => stop !== undefined).length).toBeGreaterThan(50)
  for (const each of recorded) expect(findDifferences(each), each.file).toEqual([])
})

test('the comparison notices another table, and another last line', () => {
  const loaded = recorded.find(({ stop, saved }) => stop === undefined && saved.includes(' -w 1')) as Loaded
  expect(findDifferences({ ...loaded, saved: loaded.saved.replace(' -w 1', ' -w 7') })).toHaveLength(2)
  expect(findDifferences({ ...loaded, stop: 1 })).toHaveLength(1)
})
