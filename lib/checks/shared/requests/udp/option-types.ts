import type { OptionValueType } from '@lvs/plugin'
import { postData } from '../option-types.ts'

/** The most that one datagram can carry over IPv4. */
export const maxDatagramBytes: number = 65_507

/** Parses hexadecimal words of whole bytes, such as `70 696e` or `70:69:6e`. `bytes` must match all their digits together. */
function readHex(text: string, bytes: RegExp, max: number): string | undefined {
  const words: string[] = text
    .trim()
    .toLowerCase()
    .split(/[\s:]+/)
  const digits: string = words.join('')
  const isValid = digits.length <= 2 * max && words.every(word => word.length % 2 === 0) && bytes.test(digits)
  return isValid ? digits : undefined
}

/** A datagram in hexadecimal. The parsed value has only the digits, in lower case. */
export const hexBytes: OptionValueType<string> = {
  placeholder: 'HEX',
  expected: 'a datagram with two hexadecimal digits for each byte, such as 70696e67',
  example: '70696e67',
  mayBeSecret: true,
  parse: text => readHex(text, /^[\da-f]+$/, maxDatagramBytes),
  advise: text => (/^0x/i.test(text) ? 'remove the 0x' : undefined),
}

/** The value of an option that describes the expected bytes of a response. */
export const hexPattern: OptionValueType<string> = {
  placeholder: 'HEX',
  expected: 'up to 1000 bytes with two hexadecimal digits each, or x for any digit, such as 70xx6e67',
  example: '70xx6e67',
  parse: text => readHex(text, /^[\da-fx]+$/, 1_000),
  whyNeverTriggers: digits => (digits === 'xx' ? 'every byte matches it' : undefined),
}

/** The text of a datagram, which can be empty. */
export const datagramText: OptionValueType<string> = { ...postData, placeholder: 'TEXT', example: 'ping' }
