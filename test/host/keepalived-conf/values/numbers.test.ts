import { expect, test } from 'vitest'
import {
  readBoolean,
  readDecimal,
  readInt,
  readUnsigned,
} from '../../../../lib/host/keepalived-conf/values/numbers.ts'

const mark = { file: 'keepalived.conf', line: 1, column: 1, length: 1 }
const word = (text: string) => ({ text, mark })
/** Matches a problem that quotes the word. */
const about = (quoted: string) => expect.stringContaining(quoted)

test.each([
  ['1', { value: 1 }],
  ['255', { value: 255 }],
  ['007', { value: 7 }],
  ['+5', { value: 5 }],
  ['  5', { value: 5 }],
  ['256', { problem: about("'256'") }],
  ['0', { problem: about("'0'") }],
  ['', { problem: about("''") }],
  ['-1', { problem: about("'-1'") }],
  ['  -1', { problem: about("'  -1'") }],
  ['100x', { problem: about("'100x'"), lenient: 100 }],
  ['999x', { problem: about("'999x'") }],
  ['0x10', { problem: about("'0x10'") }],
  ['abc', { problem: about("'abc'") }],
  ['5 ', { problem: about("'5 '"), lenient: 5 }],
  ['99999999999999999999', { problem: about("'99999999999999999999'") }],
])('an unsigned number %j from 1 to 255', (text, expected) => {
  expect(readUnsigned(word(text), 1, 255)).toEqual(expected)
})

test('empty text in quotes is 0, as for strtoul', () => {
  expect(readUnsigned(word(''), 0, 9)).toEqual({ value: 0 })
  expect(readInt(word(''), -9, 9)).toEqual({ value: 0 })
})

test.each([
  ['-253', { value: -253 }],
  ['+7', { value: 7 }],
  ['-300', { problem: about("'-300'") }],
  ['-', { problem: about("'-'"), lenient: 0 }],
  ['-7x', { problem: about("'-7x'"), lenient: -7 }],
  [' ', { problem: about("' '"), lenient: 0 }],
])('a signed number %j from -253 to 253', (text, expected) => {
  expect(readInt(word(text), -253, 253)).toEqual(expected)
})

test.each([
  ['1', { value: 1 }],
  ['0.5', { value: 0.5 }],
  ['.25', { value: 0.25 }],
  ['1.', { value: 1 }],
  ['0.255', { value: 0.26, problem: about("'0.255'") }],
  ['0.001', { problem: about("'0.001'") }],
  ['41', { problem: about("'41'") }],
  ['-1', { problem: about("'-1'") }],
  ['1x', { problem: about("'1x'"), lenient: 0.01 }],
  ['1.2.3', { problem: about("'1.2.3'") }],
])('a decimal %j with two places', (text, expected) => {
  const got = readDecimal(word(text), 0.01, 40.95, 2)
  if (text === '1.2.3') expect(got.value).toBeUndefined()
  else expect(got).toEqual(expected)
})

test.each([
  ['true', true],
  ['on', true],
  ['yes', true],
  ['false', false],
  ['off', false],
  ['no', false],
  ['True', undefined],
  ['1', undefined],
  ['', undefined],
])('a boolean %j', (text, expected) => {
  expect(readBoolean(word(text))).toBe(expected)
})
