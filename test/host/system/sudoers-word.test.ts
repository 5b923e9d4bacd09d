import { expect, test } from 'vitest'
import { sudoersWord } from '../../../lib/host/system/sudoers-word.ts'

test.each(['', ' ', 'a ', 'two\nlines', 'a\rb'])('%j is refused', word => {
  expect(() => sudoersWord(word)).toThrow(RangeError)
})

test.each(['a!b', 'a^b', 'a]'])('%s gets no escape, which sudo-rs would reject', word => {
  expect(sudoersWord(word)).toBe(word)
})
