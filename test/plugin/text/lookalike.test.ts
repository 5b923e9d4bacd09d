import { expect, test } from 'vitest'
import { explainLookalike, findLookalikes, toAscii } from '../../../lib/plugin/text/lookalike.ts'

test.each([
  ['192.0.2.10\uff1a80', "contains a full-width ':' (U+FF1A): replace it with ':'"],
  ['\uff18\uff10', "contains a full-width '8' (U+FF18): replace it with '8'"],
  ['192\u30020', "contains a full-width ideographic full stop (U+3002): replace it with '.'"],
  ['\u2013A', "contains a typographic dash (U+2013): replace it with '-'"],
  ['\u2018a\u2019', `contains a typographic quote (U+2018): replace it with an ASCII single quote`],
  ['a\u00a0b', 'contains a no-break space (U+00A0): replace it with a space'],
  ['a\u200bb', 'contains a zero width space (U+200B): remove it'],
  ['-A -t 192.0.2.10:80', undefined],
  ['主服务器 Müller', undefined],
])('explains %j', (text, expected) => {
  expect(explainLookalike(text)).toBe(expected)
})

test('each lookalike has an ASCII replacement and an ASCII name', () => {
  const all = [
    ...findLookalikes(Array.from({ length: 0x10000 }, (_, at) => String.fromCharCode(at)).join('')),
  ]
  expect(all.length).toBeGreaterThan(94)
  expect(all.filter(({ ascii, name }) => !/^[ -~]?$/.test(ascii) || !/^[ -~]+$/.test(name))).toEqual([])
})

test('replaces all lookalikes, or those of one kind', () => {
  const text = '主\u3000\uff5b\u200b'
  expect([toAscii(text), toAscii(text, 'space')]).toEqual(['主 {', '主 \uff5b\u200b'])
})
