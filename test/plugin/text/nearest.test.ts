import { describe, expect, test } from 'vitest'
import { advise, nearest } from '../../../lib/plugin/text/nearest.ts'

const names = ['warning', 'critical', 'timeout', 'realserver', 'use-ipv4']

test.each([
  ['warnign', 'warning'],
  ['waring', 'warning'],
  ['critcal', 'critical'],
  ['time-out', 'timeout'],
  ['realsever', 'realserver'],
  ['use-ip4', 'use-ipv4'],
  ['zzzz', undefined],
  ['', undefined],
  ['w', undefined],
])('%s is nearest to %s', (word, expected) => {
  expect(nearest(word, names)).toBe(expected)
})

test('returns the nearest of several names', () => {
  expect(nearest('no-repl', ['no-reps', 'no-reply'])).toBe('no-reps')
  expect(nearest('no-repyl', ['no-reps', 'no-reply'])).toBe('no-reply')
  expect(nearest('word', [])).toBeUndefined()
})

test('a long word is not similar to every name', () => {
  expect(nearest('x'.repeat(100_000), names)).toBeUndefined()
})

describe('advice about a wrong word', () => {
  test('offers a name once, although several checks have it', () => {
    expect(advise('door', ['door-failed', 'slow', 'door-failed'])).toBe('did you mean door-failed?')
  })

  const rules = [
    'pair-vrid',
    'duplicate-vrid',
    'backup-age',
    'certificate-expires',
    'crlf',
    'nul-byte',
    'utf-16',
  ]
  test.each([
    ['backup-aeg', 'did you mean backup-age?'],
    ['vrid', 'did you mean pair-vrid or duplicate-vrid?'],
    ['cert_expired', 'did you mean certificate-expires?'],
    ['BACKUP', 'did you mean backup-age?'],
    ['zzzz', 'see the list'],
    ['', 'see the list'],
  ])('%j: %s', (word, expected) => {
    expect(advise(word, rules, 'see the list')).toBe(expected)
  })

  test('a short list is shown, a long one never', () => {
    expect(advise('zzzz', ['nagios', 'nrpe'], 'see the list')).toBe('use one of nagios, nrpe')
    expect(advise('zzzz', rules)).toBe(
      'use one of pair-vrid, duplicate-vrid, backup-age, certificate-expires, crlf and 2 more',
    )
  })
})
