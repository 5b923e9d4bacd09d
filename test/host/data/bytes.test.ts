import fc from 'fast-check'
import { expect, test } from 'vitest'
import { cutBytes, decodeBytes, encodeBytes } from '../../../lib/host/data/bytes.ts'
import { clean, quote, shorten } from '../../../lib/plugin/text/text.ts'

const bytesOf = (text: string) => Buffer.from(text).toString('latin1')

test.each(['优先级', 'проверка', 'März', '🐧 eth0', 'plain'])('%s', text => {
  expect(decodeBytes(bytesOf(text))).toBe(text)
  expect(encodeBytes(text)).toBe(bytesOf(text))
})

test('bytes that are not UTF-8 are shown as bytes', () => {
  expect(clean(decodeBytes('M\xe4rz'))).toBe('M\\xe4rz')
  expect(quote(decodeBytes(`${bytesOf('优先')}\xe4\xbc`))).toBe("'优先\\xe4\\xbc'")
  // Overlong, a surrogate, and above U+10FFFF.
  for (const bytes of ['\xc0\xaf', '\xed\xa0\x80', '\xf4\x90\x80\x80']) {
    expect(clean(decodeBytes(bytes))).toMatch(/^(?:\\x[0-9a-f]{2})+$/)
  }
})

test('two texts are equal only if their bytes are', () => {
  const bytes = fc.array(fc.constantFrom(...'a\xc3\xa4\xe4\xbc\x98\xf0\x9f\x90\xa7\xed\xa0\x80'), {
    maxLength: 8,
  })
  fc.assert(
    fc.property(bytes, parts => {
      const text = parts.join('')
      expect(encodeBytes(decodeBytes(text))).toBe(text)
    }),
  )
})

test('a name is cut like keepalived cuts it, in bytes', () => {
  expect(cutBytes('eth0', 15)).toBe('eth0')
  expect(cutBytes('geheimnis', 8)).toBe('geheimni')
  expect(clean(cutBytes('密码密码', 8))).toBe('密码\\xe5\\xaf')
})

test('a text for the output is cut between characters', () => {
  expect(shorten('优先级高', 3)).toBe('优先…')
  expect(shorten('🐧🐧🐧', 4)).toBe('🐧…')
})
