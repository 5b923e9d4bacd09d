import fc from 'fast-check'
import { expect, test } from 'vitest'
import { fold, separateBrackets } from '../../../lib/plugin/output/fold.ts'

const subject = 'the packet filter of d1 blocks port 80 of the VIP'

test.each([
  [`${subject}. See a.conf:5`, 80, `${subject}. See a.conf:5`, []],
  [`${subject}. See a.conf:5`, 50, subject, ['See a.conf:5']],
  [`${subject}: clients get no answer`, 60, subject, ['... clients get no answer']],
  [
    `${subject} (rule: 5. drop), so all clients fail at once`,
    70,
    `${subject} (rule: 5. drop)`,
    ['... so all clients fail at once'],
  ],
  [`${subject} 'a. b: c' at once`, 62, `${subject} 'a. b: c'...`, ['... at once']],
  [`${subject}, but not that of d2`, 60, `${subject}...`, ['... but not that of d2']],
  [`d1 (192.0.2.2) and ${subject}`, 60, `d1 and ${subject}`, ['... (192.0.2.2)']],
  [`d1 (192.0.2.2) and ${subject}: it drops all`, 60, `d1 and ${subject}`, ['... it drops all (192.0.2.2)']],
  [
    `192.0.2.10:80: ${subject}`,
    60,
    '192.0.2.10:80: the packet filter of d1 blocks port 80 of...',
    ['... the VIP'],
  ],
])('%s, in %i characters', (text, room, line, rest) => {
  expect(fold([text], room)).toEqual({ line, rest })
})

test('a shorter wording is better than a cut, and replaces the whole one', () => {
  expect(fold([`${subject}: more`, 'd1 blocks port 80. See a.conf:5'], 50)).toEqual({
    line: 'd1 blocks port 80',
    rest: ['See a.conf:5'],
  })
})

test('any text fits, and keeps its words', () => {
  const words = fc.constantFrom('word', '(', ')', "'", ': ', '. ', ', so ', ', ', ' ', '😀', 'x'.repeat(70))
  fc.assert(
    fc.property(
      fc.array(words, { maxLength: 25, size: 'max' }),
      fc.integer({ min: 20, max: 140 }),
      (parts, room) => {
        const text = parts.join('')
        const { line, rest } = fold([text], room)
        expect(line.length).toBeLessThanOrEqual(room)
        expect(line.isWellFormed()).toBe(true)
        const countLetters = (all: string) => all.replace(/[^wx]/g, '').length
        expect(countLetters(line + rest.join())).toBeGreaterThanOrEqual(countLetters(text))
      },
    ),
    { seed: 1, numRuns: 500 },
  )
})

test('brackets in a row are separated', () => {
  expect(separateBrackets('it fails (timeout) (and 2 more)')).toBe('it fails (timeout), and 2 more')
  expect(separateBrackets('a (b) (c (d)) (e)')).toBe('a (b), c (d), e')
})
