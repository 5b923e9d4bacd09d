import { expect, test } from 'vitest'
import { hasSeveralHosts, selectOwnHost } from '../../../../lib/host/log/parse/own-host.ts'
import { parseText } from '../../../../lib/host/log/parse/parse-text.ts'

const clock = { now: Date.parse('2026-11-25T10:00:00Z'), offsets: [0] }
/** Each word is a host and a process id. The text of its line is its position. */
const parse = (words: string) =>
  parseText(
    words
      .split(' ')
      .map((word, at) => `Nov 25 09:55:00 ${word.replace('=', ' Keepalived[')}]: ${at}\n`)
      .join(''),
    clock,
  ).lines

test.each([
  ['by its name', 'lvs2=7 lvs1=5 lvs2=7', '1'],
  ['by its name with a domain or a source', 'LVS1.example.org=5 lvs2=7 s_net@lvs1=5', '02'],
  ['by its processes', '192.0.2.3=7 192.0.2.2=30 192.0.2.3=7', '1'],
  ['beside a clone with equal process ids', 'lvs2=30 lvs1=30 lvs2=30', '1'],
  ['before it was renamed', 'localhost=5 debian=30 lvs1=30 lvs2=7', '012'],
  ['after it was renamed', 'lvs1=30 dhcp-12=30', '01'],
  ['under two unknown names in turn', 'old=5 new=7', '01'],
  ['not among unknown hosts', 'a=5 b=7 a=5', undefined],
])('finds this host %s', (_, words, expected) => {
  const lines = selectOwnHost(parse(words), { name: 'lvs1.example.org', pids: [30] })
  expect(lines?.map(({ text }) => text).join('')).toBe(expected)
})

test('other spellings and priorities are not other hosts', () => {
  expect(hasSeveralHosts(parse('lvs1=5 lvs1.example.org=5 localhost=5 <info>=5 daemon.err=5'))).toBe(false)
  expect(hasSeveralHosts(parse('192.0.2.2=5 192.0.2.3=5'))).toBe(true)
})
