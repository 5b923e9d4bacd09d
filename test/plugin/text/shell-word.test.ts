import fc from 'fast-check'
import { expect, test } from 'vitest'
import { quoteWord, splitWords } from '../../../lib/plugin/text/shell-word.ts'

test.each([
  ['a  b', ['a', 'b']],
  [`-u '/a b' "c \\"d\\" \\x"`, ['-u', '/a b', 'c "d" \\x']],
  [`a\\ b'c'"d"`, ['a bcd']],
  [`'' ""`, ['', '']],
  ['', []],
])('%j is split as a shell does', (line, words) => {
  expect(splitWords(line)).toEqual(words)
})

test('quoted words are split again', () => {
  fc.assert(
    fc.property(fc.array(fc.string()), words => {
      expect(splitWords(words.map(quoteWord).join(' '))).toEqual(words)
    }),
  )
})
