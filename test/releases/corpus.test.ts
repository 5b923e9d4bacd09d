import { expect, test } from 'vitest'
import {
  findBreak,
  kinds,
  lacksStep,
  listReleases,
  parseCorpus,
  readCorpus,
  readEntries,
} from './corpus/corpus.ts'
import { releases } from './fixtures.ts'
import { readSteps, stepAdvice } from './upgrade-steps.ts'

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

test('each intended change has its upgrade step', () => {
  const lacking = readEntries().filter(entry => lacksStep(entry, readSteps))
  expect(
    lacking.map(({ text, exception }) => `${text}: ${exception?.step}`),
    stepAdvice,
  ).toEqual([])
})

test.each([
  ['O O', 'add -S', false],
  ['O O', 'add -k', true],
  ['O U', 'add -S', true],
])('after the states %s, the step "%s" is missing: %s', (states, words, isMissing) => {
  const entries = parseCorpus('calls', `releases: 1 2\n${states} | x\n  = U, upgrade step: ${words}`)
  const stepsAfter = (release: string): string => (release === '2' ? 'With -J, add -S.' : '')
  expect(entries.map(entry => lacksStep(entry, stepsAfter))).toEqual([isMissing])
})

test.each([
  ['O O | x\n  = U, upgrade step: add -S', 'U', '', undefined],
  ['U O | x', 'O', '', undefined],
  ['O U | x', 'U', '', '1 gave O, but this version gives U'],
  ['UUUU OOOC | x', 'OOOU', '', '2 gave OOOC, but this version gives OOOU'],
  ['O C | x\n  = C, corrected: why', 'C', '', undefined],
  ['O C | x\n  = C, corrected: why', 'W', '', 'expected C, but this version gives W'],
  ['C C | x\n  = C, corrected: why', 'C', '', 'no release differs: remove the exception'],
])('the comparison of %j with %s', (lines, states, output, expected) => {
  const found = parseCorpus('calls', `releases: 1 2\n${lines}`).map(entry =>
    findBreak(entry, { states, outputs: [output] }),
  )
  expect(found).toEqual([expected])
})
