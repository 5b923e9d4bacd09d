import { expect, test, vi } from 'vitest'
import { clusterFiles } from '../../../lib/cluster/wire/stored-files.ts'
import { failure } from '../../../lib/host/probes/outcome.ts'
import type { StateDirectory } from '../../../lib/host/state/state-directory.ts'
import { makeReadOnly, openStored } from '../../../lib/host/state/stored-file.ts'
import { storedFiles } from '../../../lib/host/state/stored-files.ts'
import { makeStateDirectory, makeTimedStateDirectory, probesThatAnswer } from '../../support/probes.ts'

function openCounters(store: StateDirectory) {
  const gaps: string[] = []
  return {
    gaps,
    file: openStored<unknown>(storedFiles.counters, 'a', { store, noteGap: gap => gaps.push(gap.reason) }),
  }
}

test('the first run has no gap, and the next one loads its value', async () => {
  const { file, gaps } = openCounters(makeStateDirectory())
  expect(await file.load()).toBeUndefined()
  await file.save([['drops', 1, [[1, 2, 3]]]])
  expect(await file.load()).toEqual([['drops', 1, [[1, 2, 3]]]])
  expect(gaps).toEqual([])
})

test.each([
  '[["drops"',
  'null',
  '{}',
  '[["drops",1]]',
  '[["drops","1",[]]]',
  '[["drops",1e999,[]]]',
  '[["drops",1,[[1,2]]]]',
])('the damaged content %s is a gap in one run', async text => {
  const { file, gaps } = openCounters(makeStateDirectory(new Map([['a', text]])))
  expect(await file.load()).toBeUndefined()
  await file.load()
  expect(gaps).toEqual(['the stored file a was damaged'])
})

test.each(['load', 'save', 'remove'] as const)('a failure to %s is a gap', async action => {
  const broken = failure('denied', 'I/O error')
  const { file, gaps } = openCounters({ ...probesThatAnswer(broken).store, remove: async () => broken })
  expect(await file[action]([])).toBeFalsy()
  expect(gaps).toEqual(['I/O error'])
})

test('a value that no run could load is not saved', async () => {
  const { file, gaps } = openCounters(makeStateDirectory())
  expect(await file.save('x'.repeat(1_000_000))).toBe(false)
  expect(gaps).toEqual([expect.stringContaining('would exceed the limit')])
})

test('a store that is switched off leaves no gap', async () => {
  const { file, gaps } = openCounters(makeReadOnly(makeStateDirectory()))
  expect(await file.save([])).toBe(false)
  expect(gaps).toEqual([])
})

test('root loads a description of the monitoring system, but not its command', async () => {
  const store: StateDirectory = makeTimedStateDirectory(
    new Map([['a', { text: 'text', time: 0, isForeign: true }]]),
  )
  expect(await openStored(clusterFiles.description, 'a', { store }).load()).toBe('text')
  expect(await openStored(clusterFiles.objectsCommand, 'a', { store }).load()).toBeUndefined()
})

test('an entry expires after its lifetime, and if the clock has been set back', () => {
  const { file } = openCounters(makeStateDirectory())
  expect([-2_000, 0, 3_600_000, 3_600_001].map(now => file.isFresh(0, now))).toEqual([
    false,
    true,
    true,
    false,
  ])
})

test('a store that is switched off is a gap if it hides lost real servers', async () => {
  const subjects: string[] = []
  const store: StateDirectory = makeReadOnly(makeStateDirectory())
  await openStored(storedFiles.ipvsEntries, '', { store, noteGap: gap => subjects.push(gap.subject) }).save(
    'text',
  )
  expect(subjects).toEqual(['real servers that have left the IPVS table'])
})

test('a damaged file of the monitoring system does not make root remove its own', async () => {
  const remove = vi.fn()
  const store: StateDirectory = makeTimedStateDirectory(
    new Map([['a', { text: '[', time: 0, isForeign: true }]]),
  )
  const { file, gaps } = openCounters({ ...store, remove })
  await file.load()
  expect(gaps).toHaveLength(1)
  expect(remove).not.toHaveBeenCalled()
})
