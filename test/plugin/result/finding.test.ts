import { describe, expect, test } from 'vitest'
import {
  type Finding,
  group,
  levelOf,
  makeReporter,
  measure,
  metricsOf,
  override,
  state,
  statementsOf,
  worstFirst,
} from '../../../lib/plugin/result/finding.ts'
import { atLeast, parseRange } from '../../../lib/plugin/result/range.ts'
import type { State } from '../../../lib/plugin/result/state.ts'

const report = makeReporter({
  slow: { state: 'range', when: '' },
  prefix: { state: 'advice', when: '' },
  refused: { state: 'CRITICAL', cases: { 'on a standby': 'WARNING' }, when: '' },
})
const dead = report('refused', '192.0.2.12 refuses')
const slow = report('slow', '192.0.2.11 is slow')
const well = report('slow', '192.0.2.10 answers', { state: 'OK' })

test('a group is as bad as its worst child', () => {
  expect(group('all answer', [well, slow, dead]).state).toBe('CRITICAL')
  expect(group('all answer', [well]).state).toBe('OK')
})

test('an empty group is UNKNOWN: nothing was checked', () => {
  expect(group<Finding>('all answer', []).state).toBe('UNKNOWN')
})

test('the findings below a statement do not change its state', () => {
  const verdict = state('WARNING', '1 of 3 real servers fails', { children: [dead, well] })
  expect(verdict.state).toBe('WARNING')
  expect(statementsOf(group('', [verdict, well])).map(each => each.text)).toEqual([verdict.text, well.text])
})

test('an empty group is a statement itself, so it cannot disappear', () => {
  const empty = group('no targets', [])
  expect(statementsOf(group('', [empty, well]))).toEqual([empty, well])
})

test('worst first, otherwise in the original order', () => {
  const other = state('CRITICAL', 'other')
  expect(worstFirst([well, slow, dead, other])).toEqual([dead, other, slow, well])
})

describe('measure', () => {
  const metric = { label: 'time', value: 12, unit: 's' } as const
  test('reports what was expected, and contains the metric', () => {
    const finding = report('slow', 'took 12 s', { metric: { ...metric, critical: parseRange('10') } })
    expect(finding).toMatchObject({
      state: 'CRITICAL',
      text: 'took 12 s, expected at most 10 s',
      rule: 'slow',
      metrics: [{ label: 'time' }],
    })
  })
  test('names only the range that the value violates', () => {
    const finding = measure('took 12 s', { ...metric, warning: parseRange('10'), critical: atLeast(20) })
    expect(finding.text).toBe('took 12 s, expected at most 10 s')
    expect(finding.state).toBe('WARNING')
  })
  test('adds nothing if the value is OK', () => {
    expect(measure('took 12 s', { ...metric, critical: atLeast(20) }).text).toBe('took 12 s')
  })
  test('a missing value is UNKNOWN', () => {
    expect(measure('not measured', { ...metric, value: undefined }).state).toBe('UNKNOWN')
  })
})

test('metrics are in the order of the tree', () => {
  const metric = (label: string) => ({ label, value: 1, unit: '' }) as const
  const child = state('OK', '', {
    metrics: [metric('b')],
    children: [state('OK', '', { metrics: [metric('c')] })],
  })
  const tree = group('', [child, state('OK', '', { metrics: [metric('d')] })], { metrics: [metric('a')] })
  expect(metricsOf(tree).map(each => each.label)).toEqual(['a', 'b', 'c', 'd'])
})

describe('override', () => {
  const tree = group('all answer', [well, slow, dead])
  const restate = (rules: Record<string, State>) => override(tree, new Map(Object.entries(rules)))

  test('changes the state of the findings of a rule, and of the groups above them', () => {
    expect(restate({ refused: 'WARNING' }).state).toBe('WARNING')
    expect(restate({ refused: 'OK', slow: 'OK' }).state).toBe('OK')
    expect(restate({ slow: 'CRITICAL' }).children.map(each => each.state)).toEqual([
      'OK',
      'CRITICAL',
      'CRITICAL',
    ])
  })
  test('does not change OK findings and other rules', () => {
    expect(restate({ slow: 'CRITICAL' }).children[0]).toEqual(well)
    expect(restate({ other: 'OK' })).toEqual(tree)
    expect(restate({})).toBe(tree)
  })
  test('advice is OK, and WARNING with --strict', () => {
    const hint = report('prefix', 'write /128')
    const all = group('all is correct', [well, hint])
    expect(all.state).toBe('OK')
    expect(override(all, new Map(), true)).toMatchObject({ state: 'WARNING', children: [well, {}] })
    expect(override(hint, new Map([['prefix', 'CRITICAL']]))).toMatchObject({ state: 'CRITICAL' })
    expect(levelOf(override(hint, new Map([['prefix', 'OK']]), true))).toBe('OK')
    expect(levelOf(override(hint, new Map([['other', 'CRITICAL']])))).toBe('advice')
  })
  test('does not change its argument', () => {
    const before = structuredClone(tree)
    restate({ refused: 'OK' })
    expect(tree).toEqual(before)
  })
})
