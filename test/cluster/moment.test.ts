import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { joinMoment, moment, writeMoment } from '../../lib/cluster/load/options/time-option.ts'

beforeAll(() => void vi.stubEnv('TZ', 'Europe/Berlin'))
afterAll(() => void vi.unstubAllEnvs())

function find(text: string, now: string): string | undefined {
  const span = moment.parse(text)?.(Date.parse(now))
  return span && `${new Date(span.from).toISOString().slice(0, 19)} ${(span.to - span.from) / 1000}`
}

test.each([
  ['03:12', '2026-12-29T02:12:00 60'],
  ['3:12', '2026-12-29T02:12:00 60'],
  ['03:12:40', '2026-12-29T02:12:40 1'],
  ['08:00', '2026-12-29T07:00:00 60'],
  ['08:01', '2026-12-28T07:01:00 60'],
  ['11:50 PM', '2026-12-28T22:50:00 60'],
  ['12:05am', '2026-12-28T23:05:00 60'],
  ['Yesterday 03:12', '2026-12-28T02:12:00 60'],
  ['today 09:00', '2026-12-29T08:00:00 60'],
  ['2026-07-01 23:50', '2026-07-01T21:50:00 60'],
  ['2026-12-28T23:50:07.123Z', '2026-12-28T23:50:07 1'],
  ['2026-12-28T23:50-05:30', '2026-12-29T05:20:00 60'],
  ['03:12 UTC', '2026-12-29T03:12:00 60'],
  ...[
    'Mon Dec 28 23:50:07 CET 2026',
    'Mon Dec 28 05:50:07 PM EST 2026',
    'Mon 28 Dec 2026 11:50:07 PM CET',
    'Mon 28 Dec 22:50:07 GMT 2026',
    'Mon, 28 Dec 2026 23:50:07 +0100',
    'Mon 2026-12-28 23:50:07 CET',
    '2026-12-28 23:50:07 +0100',
    '2026/12/28 23:50:07',
    '28/Dec/2026:22:50:07 +0000',
    '12-28-2026 23:50:07',
    '28-12-2026 23:50:07',
    '28.12.2026 23:50:07',
    'Dec 28 23:50:07',
  ].map(text => [text, '2026-12-28T22:50:07 1']),
  ['Dec  1 03:12:00', '2026-12-01T02:12:00 1'],
  ['Dec 31 03:12', '2025-12-31T02:12:00 60'],
  ['Feb 29 03:12', '2024-02-29T02:12:00 60'],
  ['12-12-2026 03:12', '2026-12-12T02:12:00 60'],
  ['20 min ago', '2026-12-29T06:40:00 60'],
  ['2h ago', '2026-12-29T05:00:00 60'],
  ['40 s ago', '2026-12-29T06:59:50 1'],
  ...[
    '',
    'Mon 03:12',
    '312',
    '24:00',
    '3:60',
    '13:00pm',
    '2026-02-30 03:12',
    '2026-13-01 03:12',
    'yesterday',
  ].map(text => [text, undefined]),
] as [string, string | undefined][])('at 08:00 in Berlin, %j is %s', (text, expected) => {
  expect(find(text, '2026-12-29T07:00:30Z')).toBe(expected)
})

test('a time that occurs twice is the latest one in the past', () => {
  expect(find('02:30', '2026-10-25T07:00Z')).toBe('2026-10-25T01:30:00 60')
  expect(find('02:30', '2026-10-25T01:10Z')).toBe('2026-10-25T00:30:00 60')
})

test.each(['2026-10-25T00:30:05', '2026-10-25T01:30:05', '2026-10-25T02:30:05'])(
  '%s is found again',
  time => {
    expect(find(writeMoment(Date.parse(`${time}Z`)), '2026-12-29T07:00Z')).toBe(`${time} 1`)
  },
)

test.each([
  ['12-01-2026 03:12:00', /day and the month/],
  ['Mon Dec 28 23:50:07 CST 2026', /time zone/],
])('%s is ambiguous', (text, advice) => {
  expect(moment.parse(text)).toBeUndefined()
  expect(moment.advise?.(text)).toMatch(advice)
})

test('the words of a time need no quotes', () => {
  for (const time of ['Mon Dec 28 23:50:07 CET 2026', '20 min ago', '23:50'])
    expect(joinMoment(['--at', ...time.split(' '), 'west'])).toEqual(['--at', time, 'west'])
  expect(joinMoment(['--at', 'yesterday', '23:50', 'lvs1'])).toEqual(['--at', 'yesterday 23:50', 'lvs1'])
  expect(joinMoment(['--at=2026-12-28', '23:50'])).toEqual(['--at=2026-12-28 23:50'])
  expect(joinMoment(['--at', '23:50', 'lvs1', 'lvs2'])).toEqual(['--at', '23:50', 'lvs1', 'lvs2'])
})
