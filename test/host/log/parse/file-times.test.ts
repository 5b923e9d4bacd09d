import { expect, test } from 'vitest'
import { correctYears, findOtherZone } from '../../../../lib/host/log/parse/file-times.ts'
import { parseText } from '../../../../lib/host/log/parse/parse-text.ts'

const now = Date.parse('2026-11-25T10:00:00Z')
const hour = 3_600_000
const clock = { now, offsets: [480] }
/** Written for an hour in UTC, and read in China. */
const file = { created: now - hour, modified: now + 700, begins: now - 9 * hour, ends: now - 8 * hour }

test('finds the time zone of a log from the last change of its file', () => {
  expect(findOtherZone(file, clock)).toEqual({ now, offsets: [0] })
  expect(findOtherZone({ ...file, created: now + hour }, clock), 'cp -p').toEqual({ now, offsets: [0] })
  const india = { ...file, begins: undefined, ends: now + 5.5 * hour }
  expect(findOtherZone(india, { now, offsets: [0] })).toEqual({ now, offsets: [330] })
})

test.each([
  ['the same zone', { ends: now }],
  ['a file that was touched later', { modified: now + 60_000 }],
  ['a copy', { created: now + 600 }],
  ['a file that was overwritten with older lines', { begins: now - 20 * hour }],
  ['a file without a time of creation', { created: undefined }],
])('not for %s', (_, changes) => {
  expect(findOtherZone({ ...file, ...changes }, clock)).toBeUndefined()
})

test.each([
  ['two years', '2024-11-01', '2026-11-25', [2025, 2026, 2026]],
  ['two years, and silent since March', '2023-11-01', '2026-03-02', [2024, 2025, 2025]],
  ['a month, so its clock was wrong', '2026-10-25', '2026-11-25', [2026, 2026, 2026]],
])('the years of a file that has existed for %s', (_, created, modified, years) => {
  const text = ['Nov 25', 'Mar  1', 'Nov 24'].map(day => `${day} 09:55:00 d1 Keepalived[1]: x\n`).join('')
  const utc = { now, offsets: [0] }
  const times = { created: Date.parse(created), modified: Date.parse(modified) }
  const { lines, begins } = correctYears(parseText(text, utc), times, utc)
  expect(lines.map(({ time = 0 }) => new Date(time).getUTCFullYear())).toEqual(years)
  expect(begins).toBe(lines[0]?.time)
})
