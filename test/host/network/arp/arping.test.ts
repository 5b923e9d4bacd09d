import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { describe, expect, test } from 'vitest'
import {
  arpingArguments,
  parseArping,
  parseArpingHelp,
  parseIputilsVersion,
} from '../../../../lib/host/network/arp/arping.ts'
import { explainArpFailure } from '../../../../lib/host/network/arp/failure.ts'
import { macsOf } from '../../../../lib/host/network/arp/round.ts'

/** The output of the programs in a LAN of network namespaces. */
const capture = (name: string) =>
  readFileSync(fileURLToPath(new URL(`../../../fixtures/arp/${name}.txt`, import.meta.url)), 'utf8')

const kinds = ['iputils', 'habets', 'busybox'] as const
const [lvs1, lvs2] = ['00:00:5e:00:53:01', '00:00:5e:00:53:02']

describe.each(kinds)('arping of %s', kind => {
  test('is recognized by its help', () => {
    expect(parseArpingHelp(capture(`${kind}/help`))).toBe(kind)
  })

  test('two hosts answer: finds both and counts all answers', () => {
    const round = parseArping(capture(`${kind}/two-holders`))
    expect(round).toMatchObject({ sent: 3, replies: 6 })
    expect(round === undefined ? [] : macsOf(round)).toEqual([lvs2, lvs1])
  })

  test('a round that lacks an answer of the output has a gap', () => {
    const output = capture(`${kind}/two-holders`)
    const cut = Array.from(output, (_, at) => output.slice(0, at))
    const translated = output.replaceAll(/reply from|bytes from/g, 'Antwort von')
    const short = [...cut, translated]
      .flatMap(each => parseArping(each) ?? [])
      .filter(each => each.replies < 6)
    expect(new Set(short.map(({ gap }) => gap))).toEqual(new Set(['output']))
  })

  test('no host answers: the round has no answers', () => {
    expect(parseArping(capture(`${kind}/nobody`))).toEqual({ sent: 3, answers: [], replies: 0 })
  })

  test('without permission arping does not send a request', () => {
    const output = capture(`${kind}/not-permitted`)
    expect(parseArping(output)).toBeUndefined()
    expect(explainArpFailure(output, 'eth0')?.kind).toBe('denied')
  })
})

test.each([
  ['iputils', false, '-b -c 3 -I eth0 192.0.2.10'],
  ['iputils', true, '-b -c 3 -s 0.0.0.0 -I eth0 192.0.2.10'],
  ['old-iputils', false, '-b -c 3 -I eth0 192.0.2.10'],
  ['old-iputils', true, '-b -c 3 -D -I eth0 192.0.2.10'],
  ['habets', false, '-c 3 -i eth0 192.0.2.10'],
  ['habets', true, '-c 3 -0 -i eth0 192.0.2.10'],
  ['busybox', false, '-b -c 3 -I eth0 192.0.2.10'],
  ['busybox', true, '-b -c 3 -D -I eth0 192.0.2.10'],
] as const)('%s, quiet %s: %s', (kind, quiet, words) => {
  const request = { address: '192.0.2.10', interface: 'eth0', count: 3, quiet }
  expect(arpingArguments(kind, request).join(' ')).toBe(words)
})

test('a missing interface', () => {
  expect(explainArpFailure(capture('iputils/no-interface'), 'eth9')).toEqual({
    kind: 'no-interface',
    text: expect.stringContaining('eth9'),
  })
})

test.each(['', 'pong', 'usage: arping HOST', '\0'.repeat(50)])('%j is not the output of an arping', text => {
  expect(parseArpingHelp(text)).toBeUndefined()
  expect(parseArping(text)).toBeUndefined()
})

test.each([
  [capture('old-iputils/version'), 'old-iputils'],
  ['arping utility, iputils-ss020927', 'old-iputils'],
  ['arping from iputils 1bb7ba0', 'old-iputils'],
  ['arping from iputils s20190324', 'iputils'],
  [capture('iputils/version'), 'iputils'],
  ['arping 3.0', undefined],
])('the version %j is %s', (version, kind) => {
  expect(parseIputilsVersion(version)).toBe(kind)
})
