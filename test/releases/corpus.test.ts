import { expect, test } from 'vitest'
import { findBreak, kinds, listReleases, parseCorpus, readCorpus, readEntries } from './corpus/corpus.ts'
import { releases } from './fixtures.ts'

test.each(kinds)('%s: each line is understood, and has the states of each release', kind => {
  const corpus: string = readCorpus(kind)
  const entries = parseCorpus(kind, corpus)
  const lines: string[] = corpus.split('\n').filter(line => !/^(?:#|releases:|$)/.test(line))
  expect(entries.length + entries.filter(({ exception }) => exception).length).toBe(lines.length)
  expect(entries.filter(({ states }) => Object.keys(states).length < listReleases(corpus).length)).toEqual([])
  expect(listReleases(corpus)).toContain(releases.at(-1))
})

test('no entry appears twice', () => {
  const texts: string[] = readEntries().map(({ text }) => text)
  expect(texts.filter((text, at) => texts.indexOf(text) < at)).toEqual([])
})

test.each([
  ['U O | x', 'O', '', undefined],
  ['O U | x', 'U', '', '1 gave O, but this version gives U'],
  ['UUUU OOOC | x', 'OOOU', '', '2 gave OOOC, but this version gives OOOU'],
  ['O C | x\n  = C, corrected: why', 'C', '', undefined],
  ['O C | x\n  = C, corrected: why', 'W', '', 'expected C, but this version gives W'],
  ['C C | x\n  = C, corrected: why', 'C', '', 'no release differs: remove the exception'],
  ['O C | x\n  = C, two meanings: why', 'C', 'line\n', 'the output has no note'],
  ['O C | x\n  = C, two meanings: why', 'C', 'line\nnote: why\n', undefined],
])('the comparison of %j with %s', (lines, states, output, expected) => {
  const found = parseCorpus('calls', `releases: 1 2\n${lines}`).map(entry =>
    findBreak(entry, { states, outputs: [output] }),
  )
  expect(found).toEqual([expected])
})
