import { expect, test } from 'vitest'
import { exitCodes, parseState, type State, severity, worst } from '../../../lib/plugin/result/state.ts'

test('the guidelines define the exit codes', () => {
  expect(exitCodes).toEqual({ OK: 0, WARNING: 1, CRITICAL: 2, UNKNOWN: 3 })
})

const cases: readonly [string, readonly State[], State][] = [
  ['nothing was checked', [], 'UNKNOWN'],
  ['everything is OK', ['OK', 'OK'], 'OK'],
  ['one warning', ['OK', 'WARNING', 'OK'], 'WARNING'],
  ['UNKNOWN is worse than WARNING', ['WARNING', 'UNKNOWN'], 'UNKNOWN'],
  ['CRITICAL is worse than UNKNOWN', ['UNKNOWN', 'CRITICAL', 'WARNING'], 'CRITICAL'],
]
test.each(cases)('worst: %s', (_, states, expected) => {
  expect(worst(states)).toBe(expected)
  expect(worst(states.toReversed())).toBe(expected)
})

test('severity sorts worst first', () => {
  const states: State[] = ['OK', 'WARNING', 'UNKNOWN', 'CRITICAL']
  expect(states.sort((a, b) => severity(a) - severity(b))).toEqual(['CRITICAL', 'UNKNOWN', 'WARNING', 'OK'])
})

test.each([
  ['critical', 'CRITICAL'],
  ['Warning', 'WARNING'],
  ['OK', 'OK'],
  ['unknown', 'UNKNOWN'],
  ['', undefined],
  ['2', undefined],
  ['crit', undefined],
  [' ok', undefined],
])('state from %j', (text, expected) => {
  expect(parseState(text)).toBe(expected)
})
